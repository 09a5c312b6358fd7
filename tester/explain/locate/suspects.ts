/**
 * Spreads suspicion from the steps that a locator names, and from the rest of their turns, to the steps that they
 * depend on. It weakens with each link. In the end, each line is weighed by how specific it is to the failure.
 */
import { callerOf, conditionsOf, readsOf, sourceOf } from "../replay/flow";
import { changedField, isDecisive } from "../replay/names";
import type { Step } from "../replay/probed";
import type { AnnotatedStep, Recording } from "../replay/recording";

export interface Suspect {
  step: AnnotatedStep;
  weight: number;
}

/** The share of a step's suspicion that passes to each kind of step. The result hardly depends on the exact numbers. */
const SHARES = {
  /** The step that a locator names after this one. */
  next: 0.35,
  /** The conditions and changes in the turn of a named step, if they are specific to it. */
  turn: 0.05,
  /** The source of a value in the same turn, and in an earlier one. */
  local: 0.25,
  earlier: 0.07,
  /** The source of the last operand of `&&` or `||`, which decides the result. */
  deciding: 0.7,
  /** The nearest condition, and each one further out. */
  guard: 0.1,
  outer: 0.5,
  caller: 0.08,
  /** The least that a named step, or what decided the first one, keeps even in code that runs all the time. */
  named: 0.8,
};

const WEIGHT_MIN = 0.002;
/** The extra weight of code that has just run for the first time. */
const NOVELTY = 4;
/** `NOVELTY` halves after this many new paths. */
const NOVELTY_PATHS = 3;
/** A change of the state is more often wrong, or lacks a neighbor, than another step. */
const CHANGE_WEIGHT = 1.6;

type Link = [step: Step | undefined, share: number];

function linksOf(run: Recording, step: Step): Link[] {
  const sources = readsOf(run, step).map((read, i, all): Link => {
    const source = sourceOf(run, read);
    const decides = i === all.length - 1 && (read.result === "true" || read.result === "false");
    return [source, source?.turn !== read.turn ? SHARES.earlier : decides ? SHARES.deciding : SHARES.local];
  });
  const guards = conditionsOf(run, step).map((guard, i): Link => [guard, SHARES.guard * SHARES.outer ** i]);
  return [...sources, ...guards, [callerOf(run, step), SHARES.caller]];
}

/** Returns how likely a step is to be the mistake behind event `n`, before anything points to it. */
function priorOf({ structure, spectrum }: Recording, { probe }: Step, n: number): number {
  const around = structure.around(probe);
  const novelty = 1 + NOVELTY / (1 + spectrum.ageOf(around.at(0), n) / NOVELTY_PATHS);
  return spectrum.rarityOf(around.at(-1)) * novelty * (changedField(probe) === undefined ? 1 : CHANGE_WEIGHT);
}

function keyOf({ probe }: Step): string {
  return `${probe.file}:${probe.line}`;
}

/** Returns the most suspect step of each line: the first of the given steps, and then the others by weight. */
export function spreadSuspicion(run: Recording, ranked: readonly AnnotatedStep[]): Suspect[] {
  const named = ranked.filter((step, i) => ranked.findIndex((each) => keyOf(each) === keyOf(step)) === i);
  const open = named.flatMap((step, i): Suspect[] => {
    const steps = run.lines.stepsOf(step.turn).filter(({ probe }) => isDecisive(probe));
    const rest = steps.map((step) => ({ step, weight: SHARES.next ** i * SHARES.turn * run.rarityOf(step) }));
    return [{ step, weight: SHARES.next ** i }, ...rest.reverse()];
  });
  const n = Math.max(...ranked.map(({ turn }) => turn.effects.at(-1)?.n ?? turn.n));
  const lines = new Map<string, Suspect>();
  while (open.length > 0) {
    const { step, weight } = open.sort((a, b) => b.weight - a.weight).shift()!;
    if (weight < WEIGHT_MIN) break;
    if (lines.has(keyOf(step))) continue;
    const prior = Math.max(priorOf(run, step, n), named.includes(step) || weight >= SHARES.deciding ? SHARES.named : 0);
    lines.set(keyOf(step), { step, weight: weight * prior });
    for (const [linked, share] of linksOf(run, step))
      if (linked !== undefined) open.push({ step: linked, weight: weight * share });
  }
  const all = [...lines.values()];
  return [...all.splice(0, 1), ...all.sort((a, b) => b.weight - a.weight)];
}
