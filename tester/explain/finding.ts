/**
 * Collects findings for the diagnosis of a failed run. A finding says that a server broke one rule of its protocol at
 * one event. Detectors report findings as they read the trace, and ranking.ts picks the likely cause.
 */
import { getOrInsert } from "../base/get-or-insert";
import type { NodeId, TraceEvent } from "../engine/trace/event";
import type { NodeEvent } from "./trace-index";

/** Tells apart the cases of one rule or one kind of fact, where they point to different code. */
export type Subcase =
  | `unsaved-${"term" | "vote" | "snapshot"}`
  | "incomplete-save"
  // A leader miscounts confirmations.
  | "unfit-reply"
  | "earlier-term"
  // A follower rejects AppendEntries.
  | "other-term"
  | "impossible-entry"
  | "has-entry"
  | "had-entry-at-boot"
  | "lost-snapshot"
  | "same-hint"
  // A server makes no progress.
  | "commit-announced"
  | "timer-cleared"
  // No one line sets the timer that is at fault.
  | "unplaced-timer"
  // A service mishandles an operation.
  | "repeated";

/** Who broke a rule, and in which event. */
export interface Blame {
  /** The server at fault comes first, and then the peer that it dealt with. */
  servers: NodeId[];
  /** The event's number and virtual time. */
  n: number;
  atUs: number;
  /** Set if this is a guess: it is consistent with how the run ended, but the trace doesn't prove it. */
  isHint?: true | undefined;
  /** The events whose source lines the report shows, most relevant first. Defaults to event `n`. */
  ranAt?: number[] | undefined;
  subcase?: Subcase | undefined;
  /** The log index or term that it is about. It is compared with the index or term of the violation. */
  index?: number | undefined;
  term?: number | undefined;
  /** The number of an earlier event that it refers to. */
  earlier?: number | undefined;
}

/** A broken rule, identified by its key in the protocol's table. `n`, `ranAt` and `earlier` cite the events. */
export interface Finding<Rule extends string = string, Mistake = unknown> extends Blame {
  rule: Rule;
  /** What the first of `servers` did, as data. wording/ has a sentence for each kind. */
  mistake: Mistake;
  /** If set, the finding is certain only if the same event also broke the law with this name. */
  provenBy?: string;
  /** Set if the server has already lost its unsaved state, so the finding matters even without another crash. */
  isMissed?: true;
  /** Set if the server only failed to act, which can't violate a safety law. */
  isStandstill?: true;
}

/** A guess. By default, it is about the event and the servers of the violation. */
export type Hint<Rule extends string, Mistake> = Pick<Finding<Rule, Mistake>, "rule" | "mistake"> &
  Partial<Finding<Rule, Mistake>>;

/** The nodes and events that a fact is about. A finder returns them with the fact's kind and its own numbers. */
export interface Cited {
  /** The nodes whose source code the report may show. The first is the one that acted. */
  nodes?: NodeId[] | undefined;
  /**
   * The numbers of the events that the fact is about, most relevant first. For an activity that has stopped, they are
   * the run's last event and the activity's last occurrence.
   */
  at?: number[] | undefined;
  /** The log index that it is about. */
  index?: number | undefined;
  subcase?: Subcase | undefined;
}

/**
 * A server may break a rule many times, often harmlessly, so we keep only its first and last findings for each rule.
 */
const FIRST_MAX = 25;
const LAST_MAX = 25;

type Details = Omit<Finding, "rule" | "servers" | "n" | "atUs" | "mistake">;

/** Collects the detectors' findings before they are ranked. */
export class Findings<Rule extends string, Mistake> {
  /** In trace order. */
  private readonly retained = new Set<Finding<Rule, Mistake>>();
  private readonly byRuleAndServer = new Map<string, Finding<Rule, Mistake>[]>();

  get all(): Finding<Rule, Mistake>[] {
    return [...this.retained];
  }

  /** Records that the server of an event broke a rule. `peer` is another server that was involved. */
  blame(rule: Rule, at: NodeEvent, mistake: Mistake, { peer, ...more }: Details & { peer?: NodeId } = {}): void {
    this.add(rule, at, peer === undefined ? [at.server] : [at.server, peer], mistake, more);
  }

  /** The server at fault must come first in `servers`. */
  add(
    rule: Rule,
    { n, atUs }: Pick<TraceEvent, "n" | "atUs">,
    servers: NodeId[],
    mistake: Mistake,
    more: Details = {},
  ): void {
    const sameRuleAndServer = getOrInsert(this.byRuleAndServer, `${rule} ${servers[0]}`, () => []);
    const finding = { rule, servers, n, atUs, mistake, ...more };
    sameRuleAndServer.push(finding);
    this.retained.add(finding);
    if (sameRuleAndServer.length > FIRST_MAX + LAST_MAX)
      this.retained.delete(sameRuleAndServer.splice(FIRST_MAX, 1)[0]);
  }
}
