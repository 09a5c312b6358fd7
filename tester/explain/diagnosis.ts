import type { NodeId, TraceEvent } from "../engine/trace/event";
import type { Violation } from "../laws/violation";

/**
 * A protocol has rules where the tester has laws: a law says what must never be seen; a rule says what a server must do so
 * that it isn't.
 */
export interface Rule {
  /** The rule itself, as one would say it of a server. */
  words: string;
  /** Where it stands. */
  source: string;
}

/** An entry of a protocol's table of rules. */
export function rule(source: string, words: string): Rule {
  return { words, source };
}

/** A rule that a server broke, and the event at which it shows. */
export interface Broken extends Rule {
  /** The rule's name in its protocol. */
  rule: string;
  servers: NodeId[];
  /** Number and virtual instant of the event. */
  n: number;
  atUs: number;
  /** One sentence, with the message or the state that shows it: `S2 voted for S1 in term 3, but now votes for S0 in the same term`. */
  what: string;
  /** It fits how the run ended; what a server did wrong wasn't seen for certain. */
  isHint?: true | undefined;
  /** The events whose turns the finding rests on, the most telling first. If absent, that is the turn of event `n`. */
  ranAt?: number[] | undefined;
}

/** Something that was counted in the trace. It blames no rule, and is true whatever the mistake is. */
export interface Fact {
  kind: string;
  /** A whole sentence: `No server ever asked for a vote.` */
  text: string;
}

/** An event that matters, in words. */
export interface StoryLine {
  n: number;
  atUs: number;
  text: string;
}

/** For liveness: what a server was waiting for when the run ended, and since when. */
export interface Waiting {
  server: NodeId;
  sinceUs: number;
  text: string;
}

/** What a broken run comes from, as far as its trace shows it. Never a verdict. */
export interface Explanation {
  /** The rules broken, the likeliest origin of the violation first; none where the trace shows none. */
  broken: Broken[];
  /** The most telling first. */
  facts?: Fact[] | undefined;
  /** At most twelve events that led to the violation, in order. */
  story: StoryLine[];
  /** The story has all that matters, however short it is, so the run's last events aren't shown in its place. */
  isStoryWhole?: true | undefined;
  /** One for each server where progress was owed; else empty. */
  waiting: Waiting[];
  /** What the submission's own message shapes keep from view, a sentence each. */
  hidden: string[];
  /** For a service that tells its layers: whether the replica or the service is at fault, in a sentence; `""` if neither. */
  layer?: string | undefined;
}

/** An explanation, and where a student reads on. */
export interface Diagnosis extends Explanation {
  /** The section of the handouts to read again: `labs/2a/README.md, «Hints»`; `""` for none. */
  readAgain: string;
}

/** Both functions are pure, so they also work on a trace that was read from a file. */
export interface Explainer {
  /** Explains a failed run. The trace ends at the violation. */
  diagnose(events: readonly TraceEvent[], violation: Violation): Explanation;
  /** Lists the rules that a run broke, whatever its verdict. A correct program breaks none. */
  brokenRules(events: readonly TraceEvent[]): Broken[];
}
