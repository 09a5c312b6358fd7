/**
 * The types of a diagnosis: what the trace of a failed run shows about its cause. A law is an invariant that the tester
 * checks, and it decides the verdict. A diagnosis only explains that verdict, by naming the protocol rules that a
 * server broke and by listing facts. These types hold finished sentences, which wording/ makes from the
 * data of the finders (finding.ts).
 */
import type { NodeId, TraceEvent } from "../engine/trace/event";
import type { Inspected } from "../engine/trace/inspected";
import type { Violation } from "../laws/violation";
import type { Blame, Cited } from "./finding";

/** A rule of a protocol. A law says what must never happen, and a rule says what a server must do to prevent that. */
export interface Rule {
  /** The rule as a clause with "must": "a server's term must never decrease". */
  words: string;
  /** The section of the paper that states the rule. */
  source: string;
  /**
   * The API method, such as `start`, that `words` or a finding of this rule mentions. Reports respell it for the
   * submission's language.
   */
  method?: Violation["method"];
}

export function rule(source: string, words: string, method?: Rule["method"]): Rule {
  return { words, source, ...(method && { method }) };
}

/** A rule that a server broke, and the event that shows the mistake. */
export interface Broken extends Rule, Blame {
  /** The rule's key in its protocol's table, such as `one-vote-a-term`. */
  rule: string;
  /** One sentence that cites the evidence: `S2 voted for S1 in term 3, but now votes for S0 in the same term`. */
  what: string;
  /** Set if `what` is the violation's own message. */
  repeatsViolation?: boolean | undefined;
}

/** An observation from the trace. It names no cause, so it is true whatever the bug is. */
export interface Fact extends Cited {
  /** What was observed, such as `no-candidate`. It decides which code the report shows. */
  kind: string;
  /** A whole sentence: `No server ever asked for a vote.` */
  text: string;

  /** The API method that `text` mentions, as in `Rule.method`. */
  method?: Rule["method"];
}

/** For a liveness failure: what a server was waiting for when the run ended, and since when. */
export interface ServerWait {
  server: NodeId;
  sinceUs: number;
  /** The state that began at `sinceUs`, such as `leads term 3`. */
  text: string;
  /** What else is true at the end, such as `applied up to index 7`. */
  background?: string | undefined;
}

/** Returns a server's state and its background as one line. */
export function formatWait({ text, background }: Pick<ServerWait, "text" | "background">): string {
  return background === undefined ? text : `${text}; ${background}`;
}

/** The cause of a failed run, as far as the trace shows it. It never affects the verdict. */
export interface Explanation {
  /** The broken rules, with the most likely cause of the violation first. Empty if the trace shows none. */
  broken: Broken[];
  /** A proven mistake that the run doesn't link to the violation (ranking.ts), if `broken` has no proven one. */
  otherMistake?: Broken | undefined;
  /** The most useful fact comes first. */
  facts?: Fact[] | undefined;
  /** If the voters have changed: who they were, and which change was open or lost. */
  voters?: string | undefined;
  /** One item for each server if the run failed to make progress. Otherwise empty. */
  waiting: ServerWait[];
  /** A sentence for each part of the submission's messages or saved state that the tester can't read. */
  hidden: string[];
  /**
   * For a service built on top of replicas, such as a key/value store: a sentence that says whether the replica or the
   * service is at fault, or `""` if that is unknown.
   */
  layer?: string | undefined;
}

export const NO_EXPLANATION: Explanation = { broken: [], waiting: [], hidden: [] };

/** An explanation, plus advice on what to read or run next. */
export interface Diagnosis extends Explanation {
  /** The README section to read, such as `labs/2a/README.md, "Hints", 7`, or `""` for none. */
  readAgain: string;
  /** The part of an earlier lab whose simpler tests can show the first mistake. */
  earlierLab?: string | undefined;
}

/** A protocol's diagnosis. Both functions are pure, so they also work on a trace that was read from a file. */
export interface Explainer {
  /**
   * Explains a failed run. The trace ends at the violation. `states` holds the servers' fields, as recorded by an
   * inspected replay of that run.
   */
  diagnose(events: readonly TraceEvent[], violation: Violation, states?: readonly Inspected[]): Explanation;
  /** Lists the rules that a run certainly broke, whatever its verdict. A correct program breaks none. */
  brokenRules(events: readonly TraceEvent[], states?: readonly Inspected[]): Broken[];
}
