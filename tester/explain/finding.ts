/** Collects the detectors' findings before they are ranked. */
import { nameOf, type NodeId, type TraceEvent } from "../engine/trace/event";
import type { Broken, Rule as RuleWords } from "./diagnosis";

/**
 * A broken rule, identified by its name in the protocol's table. A hint proves nothing, since a correct program may trigger one.
 */
export interface Finding<Rule extends string = string> extends Omit<Broken, "words" | "source"> {
  rule: Rule;
  /** The log index or term that the finding is about, for comparison with the violation's. */
  index?: number;
  term?: number;
  /** If set, the finding is certain only if the same event also broke the law with this name. */
  provenBy?: string;
  /** The number of an earlier event that the finding refers to. */
  earlier?: number;
  /** Set if the server has already lost its unsaved state, so the finding matters even without another crash. */
  isMissed?: true;
}

/** Adds the rule's text and source to a finding. `rules` is the protocol's table. */
export function brokenFrom<Rule extends string>(
  rules: Readonly<Record<Rule, RuleWords>>,
  { rule, servers, n, atUs, what, isHint, ranAt }: Finding<Rule>,
): Broken {
  return { rule, ...rules[rule], servers, n, atUs, what, ...(isHint && { isHint }), ...(ranAt && { ranAt }) };
}

/**
 * A server may break a rule many times, often harmlessly, so we keep only the first and last few findings per rule and server.
 */
const FIRST_MAX = 25;
const LAST_MAX = 25;

/** The collection that detectors add their findings to. */
export class Findings<Rule extends string = string> {
  /** The findings, in trace order. */
  private readonly kept = new Set<Finding<Rule>>();
  private readonly byRuleAndServer = new Map<string, Finding<Rule>[]>();

  constructor(private readonly servers: number) {}

  get all(): Finding<Rule>[] {
    return [...this.kept];
  }

  /** Returns a node's display name, such as S0 or C0. */
  name(node: NodeId): string {
    return nameOf(node, this.servers);
  }

  add(
    rule: Rule,
    { n, atUs }: Pick<TraceEvent, "n" | "atUs">,
    servers: NodeId[],
    what: string,
    more: Pick<Finding, "index" | "term" | "isHint" | "provenBy" | "isMissed" | "earlier" | "ranAt"> = {},
  ): void {
    const key = `${rule} ${servers[0]}`;
    const own = this.byRuleAndServer.get(key) ?? [];
    const finding = { rule, servers, n, atUs, what, ...more };
    this.byRuleAndServer.set(key, own);
    own.push(finding);
    this.kept.add(finding);
    if (own.length > FIRST_MAX + LAST_MAX) this.kept.delete(own.splice(FIRST_MAX, 1)[0]);
  }
}
