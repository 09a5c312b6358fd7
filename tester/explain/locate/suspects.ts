/**
 * Spreads suspicion from the steps that a lead names to the steps that they depend on. It weakens with each link, and
 * most across turns.
 */
import { callerOf, conditionsOf, deciderOf, readsOf, sourceOf } from "../replay/flow";
import { changedField, pathOf } from "../replay/names";
import type { Step } from "../replay/probed";
import type { Hit, Recording } from "../replay/recording";

export interface Suspect {
  hit: Hit;
  weight: number;
}

/** The share of a step's suspicion that passes to each kind of step. The result hardly depends on the exact numbers. */
const SHARES = {
  /** The step that a lead names after this one. */
  next: 0.7,
  /** The source of a value from a variable or a call, and that of one from a field. */
  local: 0.6,
  field: 0.25,
  /** The source of the last operand of `&&` or `||`, which decides the result. */
  deciding: 0.75,
  /** The nearest condition, and each one further out. */
  guard: 0.55,
  outer: 0.85,
  /** The call of a helper, and that of any other function. */
  user: 0.6,
  caller: 0.35,
  /** What is left for code that runs all the time. A mistake there would have shown everywhere. */
  common: 0.3,
};

const WEIGHT_MIN = 0.15;
/** A function that more places call is common code. */
const CALLS_MAX = 3;

type Link = [step: Step | undefined, share: number];

function sourcesOf(run: Recording, read: Step, isLast: boolean): Link[] {
  const source = sourceOf(run, read);
  if (source === undefined) return [];
  const { probe } = source;
  const isField = probe.kind === "field" || changedField(probe) !== undefined;
  const decides = isLast && (read.result === "true" || read.result === "false");
  const share = isField ? SHARES.field : decides ? SHARES.deciding : SHARES.local;
  // A counter also depends on the value that it started from.
  const isCount = probe.kind === "write" && source.result === "" && readsOf(run, source).length === 0;
  const others = run.outline.named(pathOf(probe)[0], (each) => each.kind === "write" && each.text === probe.text);
  const start = isCount ? run.lastBefore(source, others, (each) => each.probe !== probe) : undefined;
  return [source, start].map((step) => [step, share]);
}

function linksOf(run: Recording, step: Step): Link[] {
  const isHelper = run.outline.isInShortFunction(step.probe) || deciderOf(run, step) !== step;
  return [
    ...readsOf(run, step).flatMap((read, i, all) => sourcesOf(run, read, i === all.length - 1)),
    ...conditionsOf(run, step).map((guard, i): Link => [guard, SHARES.guard * SHARES.outer ** i]),
    [callerOf(run, step), isHelper ? SHARES.user : SHARES.caller],
  ];
}

function isCommon(run: Recording, { probe }: Step): boolean {
  const host = run.outline.hostOf(probe);
  return host !== undefined && (run.outline.callersOf(host).length > CALLS_MAX || run.isRoutine(probe));
}

/** Returns the most suspect step of each line, the most suspect first. That is the first of the hits. */
export function spreadSuspicion(run: Recording, hits: readonly Hit[]): Suspect[] {
  const lines = new Map<string, Suspect>();
  const keyOf = ({ probe }: Hit): string => `${probe.file}:${probe.line}`;
  const open = [...new Set(hits.map(keyOf))].map((key, i) => ({
    hit: hits.find((hit) => keyOf(hit) === key)!,
    weight: SHARES.next ** i,
  }));
  while (open.length > 0) {
    const { hit, weight } = open.sort((a, b) => b.weight - a.weight).shift()!;
    if (lines.has(keyOf(hit))) continue;
    lines.set(keyOf(hit), { hit, weight: weight * (!hits.includes(hit) && isCommon(run, hit) ? SHARES.common : 1) });
    for (const [step, share] of linksOf(run, hit))
      if (step !== undefined && weight * share >= WEIGHT_MIN) open.push({ hit: step, weight: weight * share });
  }
  return [...lines.values()].sort((a, b) => b.weight - a.weight);
}
