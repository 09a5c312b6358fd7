/**
 * Collects findings for the diagnosis of a failed run. A finding says that a server broke one rule of its protocol at
 * one event. Detectors report findings as they read the trace, and ranking.ts picks the likely cause.
 */
import type { NodeId, TraceEvent } from "../engine/trace/event";
import type { Broken, Fact } from "./diagnosis";
import type { NodeEvent } from "./trace-index";

/** A broken rule, identified by its key in the protocol's table. `n`, `ranAt` and `earlier` cite the events. */
export interface Finding<Rule extends string = string, Mistake = unknown> extends Omit<
  Broken,
  "words" | "source" | "what"
> {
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
export type Cited = Pick<Fact, "nodes" | "at" | "index" | "subcase">;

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
    const key = `${rule} ${servers[0]}`;
    const sameRuleAndServer = this.byRuleAndServer.get(key) ?? [];
    const finding = { rule, servers, n, atUs, mistake, ...more };
    this.byRuleAndServer.set(key, sameRuleAndServer);
    sameRuleAndServer.push(finding);
    this.retained.add(finding);
    if (sameRuleAndServer.length > FIRST_MAX + LAST_MAX)
      this.retained.delete(sameRuleAndServer.splice(FIRST_MAX, 1)[0]);
  }
}
