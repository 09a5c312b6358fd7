/**
 * The frame of the wording layer. The finders of explain/ return data, in which a `kind` says what was found. This
 * folder has a table for each family of findings, with a sentence for each kind and an example above it. The types
 * make sure that no kind lacks its sentence.
 */
import { type NodeId, type EventOf, nameIn, type TraceEvent } from "../../engine/trace/event";
import type { Rule, Broken, Fact } from "../diagnosis";
import type { Finding, Cited } from "../finding";
import { RECENT_US } from "../trace-index";

export interface Names {
  name: (node: NodeId) => string;
}

export function namesIn([run]: readonly TraceEvent[]): Names {
  return { name: (node) => nameIn(run as EventOf<"run">, node) };
}

export type Wording<Found extends { kind: string }, Context = Names> = {
  readonly [Kind in Found["kind"]]: (found: Found & { kind: Kind }, context: Context) => string;
};

/** The sentence of a mistake has no final period. `server` is the name of the server that made the mistake. */
export type MistakeWording<Mistake extends { kind: string }> = Wording<Mistake, Names & { server: string }>;

export function word<Found extends { kind: string }, Context>(
  wording: NoInfer<Wording<Found, Context>>,
  found: Found,
  context: Context,
): string {
  return wording[found.kind as Found["kind"]](found, context);
}

/** Words a finding as the report shows it, together with the text of its rule. */
export function toBrokenRule<RuleName extends string, Mistake extends { kind: string }>(
  { rule, servers, n, atUs, mistake, isHint, ranAt, subcase, index, term, earlier }: Finding<RuleName, Mistake>,
  rules: Readonly<Record<RuleName, Rule>>,
  wording: NoInfer<MistakeWording<Mistake>>,
  { name }: Names,
): Broken {
  const [server] = servers.map(name);
  const what = word(wording, mistake, { name, server });
  return {
    rule,
    ...rules[rule],
    servers,
    n,
    atUs,
    what,
    index,
    term,
    earlier,
    repeatsViolation: mistake.kind === "violation",
    ...(isHint && { isHint }),
    ...(ranAt && { ranAt }),
    ...(subcase && { subcase }),
  };
}

/** Words a fact as the report shows it. The sentence of a fact ends with a period. */
export function toFact<Found extends Cited & { kind: string }, Context>(
  wording: NoInfer<Wording<Found, Context>>,
  found: Found,
  context: Context,
): Fact {
  const { kind, nodes, at, index, subcase } = found;
  return { kind, text: word(wording, found, context), nodes, at, index, subcase };
}

export const IN_LAST_2_S = `in the last ${RECENT_US / 1_000_000} s`;

export function ms(us: number): string {
  return `${Math.round(us / 1_000)} ms`;
}
