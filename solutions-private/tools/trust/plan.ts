/**
 * Plans a campaign: one series of samples each for buggy programs, correct programs and fakes, and two for the points.
 */
import { groupBy } from "../../../tester/base/group-by";
import { findScenario } from "../../../tester/course/registry";
import { allProtocols, bankOf, electiveBank, electiveFakes } from "../../programs/bank";
import type { Changed, Variant } from "../../programs/change";
import { fakes as coreFakes } from "../../programs/fakes/fakes";
import { isOwed } from "../bank/matrix/matrix";
import { ownRunsOf } from "../bank/matrix/part";
import type { WarmChild } from "../bank/warm-child";
import type { Evidence, ErrorTallies } from "./evidence";
import { shuffled } from "./order";
import { pairsOf, sampleFixes, sampleSalts, type PointsSample } from "./points";
import { nameOf, sampleCorrect, sampleFake, sampleWrong, type CorrectPart } from "./samples";
import type { Series } from "./schedule";

const banks = [...allProtocols.map(bankOf), electiveBank];
const mutants = banks.flatMap((bank) => bank.mutants);
const variants = banks.flatMap((bank) => bank.variants);
const fakes = [...coreFakes, ...electiveFakes];

export const PROGRAMS: readonly Changed[] = [...mutants, ...variants, ...fakes];

export const BANK_SIZE: Evidence["bank"] = {
  wrong: mutants.length,
  indistinguishable: mutants.filter((mutant) => !isOwed(mutant)).length,
  correct: variants.length,
  fakes: fakes.length,
};

function partsOf(variant: Variant): CorrectPart[] {
  const all = ownRunsOf(variant, 1).map(({ lab, scenario }) => findScenario(lab, scenario)!);
  return [...groupBy(all, ({ lab }) => lab)].map(([lab, tests]) => ({ ...variant, lab, tests }));
}

/** Returns the lab parts of all correct programs. One of each comes first, so that a short campaign omits none. */
export function correctParts(): CorrectPart[] {
  const all = shuffled(variants.flatMap(partsOf), (part) => `${nameOf(part)} ${part.lab}`);
  const firsts = [...groupBy(all, ({ lab }) => lab).values()].map(([first]) => first);
  return [...new Set([...firsts, ...all])];
}

/** Returns a `take` function that cycles through the programs. */
function through<Program extends Changed & { lab?: string }>(
  ordered: readonly Program[],
  sample: (program: Program, index: number, signal: AbortSignal) => Promise<(ErrorTallies & PointsSample) | undefined>,
): Series["take"] {
  return async (index, signal) => {
    const program = ordered[index % ordered.length];
    const taken = await sample(program, index, signal);
    if (taken === undefined || signal.aborted) return undefined;
    const { scores, gains, ...findings } = taken;
    return { program: nameOf(program), lab: program.lab, findings, ...(scores && { scores }), ...(gains && { gains }) };
  };
}

/**
 * @param kit the folder of the built kit that executes the runs
 * @param idle collects the child processes that outlive a sample, which the caller must stop
 */
export function planFor(kit: string, idle: WarmChild[]): Series[] {
  const owed = shuffled(mutants.filter(isOwed), nameOf);
  const wrong = through(owed, (mutant, _, signal) => sampleWrong(mutant, { kit, signal }, idle));
  const correct = through(correctParts(), (part, i, signal) => sampleCorrect(part, i, { kit, signal }));
  const fake = through(shuffled(fakes, nameOf), (each, _, signal) => sampleFake(each, { kit, signal }));
  const pairs = shuffled(pairsOf(owed), nameOf);
  const salts = through(owed, (mutant, _, signal) => sampleSalts(mutant, { kit, signal }));
  const fixes = through(pairs, (pair, _, signal) => sampleFixes(pair, { kit, signal }));
  return [
    { name: "wrong", share: 8, length: owed.length, take: wrong },
    { name: "correct", share: 8, length: Infinity, take: correct },
    { name: "fakes", share: 1, length: fakes.length, take: fake },
    { name: "salts", share: 2, length: owed.length, take: salts },
    { name: "fixes", share: 1, length: pairs.length, take: fixes },
  ];
}
