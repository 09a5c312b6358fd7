/**
 * Collects findings for the diagnosis of a failed run. A finding says that a server broke one rule of its protocol at
 * one event. Detectors report findings as they read the trace, and ranking.ts picks the likely cause.
 */
import { nameIn, type Naming, type NodeId, type TraceEvent } from "../engine/trace/event";
import type { Broken, Rule as RuleWords } from "./diagnosis";
import type { NodeEvent } from "./trace-index";

/** A broken rule, identified by its key in the protocol's table. */
export interface Finding<Rule extends string = string> extends Omit<Broken, "words" | "source"> {
  rule: Rule;
  /** The log index or term that the finding is about. It is compared with the index or term of the violation. */
  index?: number;
  term?: number;
  /** If set, the finding is certain only if the same event also broke the law with this name. */
  provenBy?: string;
  /** The number of an earlier event that the finding refers to. */
  earlier?: number;
  /** Set if the server has already lost its unsaved state, so the finding matters even without another crash. */
  isMissed?: true;
  /** Set if the server only failed to act, which can't violate a safety law. */
  isStandstill?: true;
}

export function toBrokenRule<Rule extends string>(
  rules: Readonly<Record<Rule, RuleWords>>,
  { rule, servers, n, atUs, what, isHint, ranAt, subcase }: Finding<Rule>,
): Broken {
  return {
    rule,
    ...rules[rule],
    servers,
    n,
    atUs,
    what,
    ...(isHint && { isHint }),
    ...(ranAt && { ranAt }),
    ...(subcase && { subcase }),
  };
}

/**
 * A server may break a rule many times, often harmlessly, so we keep only its first and last findings for each rule.
 */
const FIRST_MAX = 25;
const LAST_MAX = 25;

type Details = Omit<Finding, "rule" | "servers" | "n" | "atUs" | "what">;

/** Collects the detectors' findings before they are ranked. */
export class Findings<Rule extends string = string> {
  /** In trace order. */
  private readonly retained = new Set<Finding<Rule>>();
  private readonly byRuleAndServer = new Map<string, Finding<Rule>[]>();

  constructor(private readonly run: Naming) {}

  get all(): Finding<Rule>[] {
    return [...this.retained];
  }

  name(node: NodeId): string {
    return nameIn(this.run, node);
  }

  /**
   * Records that the server of an event broke a rule. `predicate` continues a sentence that starts with the server's
   * name, and `peer` is another server that was involved.
   */
  blame(rule: Rule, at: NodeEvent, predicate: string, { peer, ...more }: Details & { peer?: NodeId } = {}): void {
    const what = `${this.name(at.server)}${/^\w/.test(predicate) ? " " : ""}${predicate}`;
    this.add(rule, at, peer === undefined ? [at.server] : [at.server, peer], what, more);
  }

  /** The server at fault must come first in `servers`. */
  add(
    rule: Rule,
    { n, atUs }: Pick<TraceEvent, "n" | "atUs">,
    servers: NodeId[],
    what: string,
    more: Details = {},
  ): void {
    const key = `${rule} ${servers[0]}`;
    const sameRuleAndServer = this.byRuleAndServer.get(key) ?? [];
    const finding = { rule, servers, n, atUs, what, ...more };
    this.byRuleAndServer.set(key, sameRuleAndServer);
    sameRuleAndServer.push(finding);
    this.retained.add(finding);
    if (sameRuleAndServer.length > FIRST_MAX + LAST_MAX)
      this.retained.delete(sameRuleAndServer.splice(FIRST_MAX, 1)[0]);
  }
}
