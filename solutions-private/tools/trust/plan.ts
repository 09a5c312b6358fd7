/** Plans a campaign: series of samples for buggy programs, correct programs, fakes, the points and the walks. */
import { walkEventsOf } from "../../../tester/course/scenario";
import { sha256 } from "../../../tester/base/platform/sha256";
import { tokensOf } from "../../../tester/build/code-hash";
import { findScenario } from "../../../tester/course/registry";
import type { SpareChildren } from "../../../tester/run/child/spare-children";
import { readBuiltFile, builtFilePath, kitIdentity, RUN_FILES } from "../../../tester/run/kit-identity";
import { allProtocols, bankOf, electiveBank, electiveFakes, sourcesOf } from "../../programs/bank";
import type { Changed, Mutant, Variant } from "../../programs/change";
import { fakes as coreFakes } from "../../programs/fakes/fakes";
import { isOwed } from "../bank/matrix/matrix";
import { ownRunsOf } from "../bank/matrix/part";
import { WarmChild } from "../bank/warm-child";
import { countRuns, type Evidence } from "./evidence";
import { shuffled } from "./order";
import { pairsOf, sampleFixes, sampleEdits, type CampaignContext } from "./points";
import { nameOf, sampleCorrect, sampleFake, sampleWrong, type CorrectPart } from "./samples";
import type { Measured, Series } from "./schedule";
import { sampleWalks, walkFiguresOf } from "./walks";

const banks = [...allProtocols.map(bankOf), electiveBank];
const mutants = banks.flatMap((bank) => bank.mutants);
const variants = banks.flatMap((bank) => bank.variants);
const fakes = [...coreFakes, ...electiveFakes];

const SALTED_PROGRAMS = 20;
const PAIRS = 30;
const EXTRA_RUNS = 50_000;

export const BANK_SIZE: Evidence["bank"] = {
  wrong: mutants.length,
  indistinguishable: mutants.filter((mutant) => !isOwed(mutant)).length,
  correct: variants.length,
  fakes: fakes.length,
};

function partsOf(variant: Variant): CorrectPart[] {
  const all = ownRunsOf(variant, 1).map(({ lab, scenario }) => findScenario(lab, scenario)!);
  return [...Map.groupBy(all, ({ lab }) => lab)].map(([lab, tests]) => ({ ...variant, lab, tests }));
}

/** Returns the lab parts of all correct programs. One of each comes first, so that a short campaign omits none. */
export function correctParts(): CorrectPart[] {
  const all = shuffled(variants.flatMap(partsOf), (part) => `${nameOf(part)} ${part.lab}`);
  const firsts = [...Map.groupBy(all, ({ lab }) => lab).values()].map(([first]) => first);
  return [...new Set([...firsts, ...all])];
}

/** Returns the lab parts that have walks, with only the tests that play them. */
export function walkedParts(): CorrectPart[] {
  const parts = correctParts().map((part) => ({ ...part, tests: part.tests.filter(walkEventsOf) }));
  return parts.filter(({ tests }) => tests.length > 0);
}

/** Returns a `take` function that cycles through the programs. */
function through<Program extends Changed & { lab?: string }>(
  ordered: readonly Program[],
  sample: (program: Program, index: number, signal: AbortSignal) => Promise<Measured | undefined>,
): Series["take"] {
  return async (index, signal) => {
    const program = ordered[index % ordered.length];
    const taken = await sample(program, index, signal);
    return taken === undefined || signal.aborted ? undefined : { program: nameOf(program), lab: program.lab, ...taken };
  };
}

function hashWith(code: string, programs: readonly Changed[]): string {
  return sha256([code, ...programs.map((program) => JSON.stringify(sourcesOf(program)))]);
}

/** Returns the code that executes a run, without its comments. */
function runCode(): string {
  return RUN_FILES.flatMap((file) => tokensOf(builtFilePath(file))).join(" ");
}

/** The child processes that outlive a sample, which the campaign must stop. */
export interface IdleChildren {
  warm: WarmChild[];
  spare?: SpareChildren;
}

/** Returns a function that lends an idle child, or a new one, to a piece of work. */
function lendChildren(kit: string, warm: WarmChild[]) {
  return <Result>(work: (child: WarmChild) => Promise<Result>): Promise<Result> => {
    const child = warm.pop() ?? new WarmChild(kit);
    return work(child).finally(() => warm.push(child));
  };
}

/** Returns the series that measure how well points follow these buggy programs. */
function pointsSeries(owed: readonly Mutant[], { kit, children }: Omit<CampaignContext, "signal">): Series[] {
  const grader = kitIdentity().hash;
  const pairs = shuffled(pairsOf(owed), nameOf).slice(0, PAIRS);
  const salted = owed.slice(0, SALTED_PROGRAMS);
  return [
    {
      name: "edits",
      inputs: hashWith(grader, salted),
      share: 3,
      length: salted.length,
      take: through(salted, (mutant, _, signal) => sampleEdits(mutant, { kit, signal, children })),
    },
    {
      name: "fixes",
      inputs: hashWith(grader, pairs),
      share: 2,
      length: pairs.length,
      take: through(pairs, (pair, _, signal) => sampleFixes(pair, { kit, signal, children })),
    },
  ];
}

/** @param kit the folder of the built kit that executes the runs */
export function planFor(kit: string, { warm, spare: children }: IdleChildren = { warm: [] }): Series[] {
  const withChild = lendChildren(kit, warm);
  // The tools contain the diagnosis and the oracle, which the kit's hash doesn't cover.
  const checkers = sha256([kitIdentity().hash, readBuiltFile("tools.js")]);
  const owed = shuffled(mutants.filter(isOwed), nameOf);
  // The seeds follow from this hash, so that mending a false verdict leads to runs that nobody has seen.
  const unseen = hashWith(runCode(), variants);
  return [
    {
      name: "wrong",
      inputs: hashWith(checkers, owed),
      share: 4,
      length: owed.length,
      take: through(owed, (mutant, _, signal) => withChild((child) => sampleWrong(mutant, { kit, signal }, child))),
    },
    {
      name: "correct",
      inputs: hashWith(checkers, variants),
      share: 4,
      length: Infinity,
      take: through(correctParts(), (part, i, signal) =>
        sampleCorrect(part, `${unseen} ${i}`, { kit, signal, children }),
      ),
    },
    {
      name: "fakes",
      inputs: hashWith(checkers, fakes),
      share: 1,
      length: fakes.length,
      take: through(shuffled(fakes, nameOf), (fake, _, signal) => sampleFake(fake, { kit, signal, children })),
    },
    ...pointsSeries(owed, { kit, children }),
    {
      name: "walks",
      inputs: unseen,
      share: 5,
      length: Infinity,
      isEnough: (samples) => countRuns(walkFiguresOf(samples)) >= EXTRA_RUNS,
      take: through(walkedParts(), (part, i) =>
        withChild(async (child) => ({ walked: await sampleWalks(part, `${unseen} ${i}`, child) })),
      ),
    },
  ];
}
