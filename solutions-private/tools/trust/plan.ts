/**
 * Plans a campaign: one series of samples each for buggy programs, correct programs and fakes, and two for the points.
 */
import { sumBy } from "../../../tester/base/sum";
import { labPart, labsAbout } from "../../../tester/course/registry";
import { tokenOf } from "../../../tester/course/token";
import { Trace } from "../../../tester/engine/trace/trace";
import { brokenRules } from "../../../tester/explain/explainers";
import type { RunReply } from "../../../tester/run/child/child-messages";
import { allProtocols, bankOf } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed, Fake, Mutant, Variant } from "../../programs/change";
import { fakes } from "../../programs/fakes/fakes";
import { BEYOND_MAX } from "../bank/earned";
import { nameOfCell } from "../bank/matrix/cell";
import { isOwed } from "../bank/matrix/matrix";
import { partsOfMutant, partsOfVariant, type Field, type PlannedRun } from "../bank/matrix/part";
import { playParts } from "../bank/matrix/play-parts";
import { keyOf } from "../bank/plan/graded-runs";
import { storedCatchers } from "../bank/plan/margins";
import { tracedRun } from "../bank/traced-run";
import { compare } from "../oracle/comparison";
import type { Evidence, ErrorTally, ErrorTallies } from "./evidence";
import { shuffled } from "./order";
import { gradedTests, pairsOf, sampleFixes, sampleSalts, type CampaignContext, type PointsSample } from "./points";
import type { Series } from "./schedule";

/** The first seed. The tests were tuned on low seeds, so high ones better represent a class's hidden seeds. */
const BASE = 2_290_001;

/**
 * The number of tests in one sample of a correct program. With fewer, starting processes would take most of the time.
 */
const TESTS_PER_SAMPLE = 40;

const mutants = allProtocols.flatMap((protocol) => bankOf(protocol).mutants);
const variants = allProtocols.flatMap((protocol) => bankOf(protocol).variants);

export const PROGRAMS: readonly Changed[] = [...mutants, ...variants, ...fakes];

export const BANK_SIZE: Evidence["bank"] = {
  wrong: mutants.length,
  indistinguishable: mutants.filter((mutant) => !isOwed(mutant)).length,
  correct: variants.length,
  fakes: fakes.length,
};

type Run = Pick<PlannedRun, "lab" | "scenario" | "seed">;

/** Returns a name that includes the protocol, since programs of different protocols may share a name. */
function nameOf({ name, protocol }: Changed): string {
  return protocol === undefined ? name : `${name} (${protocol})`;
}

function caseOf(changed: Changed, { lab, scenario, seed }: Run): string {
  return `${nameOf(changed)}: ${tokenOf({ lab, scenario, seed, edits: "" })}`;
}

function once(isError: boolean, text: string): ErrorTally {
  return { trials: 1, cases: isError ? [text] : [] };
}

function gradeTierOf({ protocol = "raft" }: Changed): Field {
  const labs: readonly string[] = labsAbout(protocol);
  return { seeds: { kind: "tier", tier: "grade" }, base: BASE, isIn: ({ lab }) => labs.includes(lab) };
}

async function traced(changed: Changed, run: Run, kit: string): Promise<RunReply | undefined> {
  return tracedRun(await buildProgram(changed, labPart(run.lab).role), run, kit);
}

function askOracle({ outcome, trace }: RunReply, text: string): ErrorTally {
  return once(compare(outcome, Trace.parse(trace!).events).difference !== undefined, text);
}

/** Tests a mutant until a run fails. If the mutant's protocol is Raft, the oracle then checks the failed run. */
export async function sampleWrong(mutant: Mutant, { kit, signal }: CampaignContext): Promise<ErrorTallies | undefined> {
  const likely = new Map([[mutant.name, storedCatchers()[keyOf(mutant)] ?? []]]);
  const parts = partsOfMutant(mutant, { ...gradeTierOf(mutant), likely });
  const played = await playParts(mutant, parts, { until: "first", kit, signal });
  if (played === undefined) return undefined;
  const missed = once(played.first === undefined, nameOf(mutant));
  if (played.first === undefined || mutant.protocol !== undefined) return { missed };
  const text = caseOf(mutant, played.first);
  const reply = await traced(mutant, played.first, kit);
  return reply === undefined ? { missed } : { missed, disputed: askOracle(reply, text) };
}

/**
 * Runs a correct program on a sample of tests with one seed. For Raft, the diagnosis and the oracle also check one run.
 */
export async function sampleCorrect(
  variant: Variant,
  seed: number,
  { kit, signal }: CampaignContext,
): Promise<ErrorTallies | undefined> {
  const all = partsOfVariant(variant, { seeds: { kind: "count", count: 1 }, base: seed, isIn: () => true });
  const runs = all.flatMap((part) => part.runs);
  const chosen = shuffled(runs, (run) => caseOf(variant, run)).slice(0, TESTS_PER_SAMPLE);
  const parts = all.map(({ role, runs: own }) => ({ role, runs: own.filter((run) => chosen.includes(run)) }));
  const played = await playParts(variant, parts, { until: "cell", kit, signal });
  if (played === undefined) return undefined;
  const failed = played.cells.filter(({ kills, unknown }) => kills + unknown > 0).map(nameOfCell);
  const cases = chosen.filter((run) => failed.includes(nameOfCell(run))).map((run) => caseOf(variant, run));
  const falseAlarm = { trials: played.runs, cases };
  const reply = variant.protocol === undefined ? await traced(variant, chosen[0], kit) : undefined;
  if (reply?.outcome.verdict !== "pass") return { falseAlarm };
  const text = caseOf(variant, chosen[0]);
  const invented = once(brokenRules(Trace.parse(reply.trace!).events).length > 0, text);
  return { falseAlarm, invented, disputed: askOracle(reply, text) };
}

/**
 * Grades a fake. It can be lucky with some seeds, so each share of a test that it doesn't deserve counts, before any
 * deduction.
 */
async function sampleFake(fake: Fake, context: CampaignContext): Promise<ErrorTallies | undefined> {
  let isOverpaid = false;
  for (const lab of fake.labs) {
    const tests = await gradedTests(fake, lab, 0, context);
    if (tests === undefined) return undefined;
    const undeserved = tests.filter(({ scenario }) => !(`${lab}/${scenario}` in fake.right));
    isOverpaid ||= sumBy(undeserved, ({ earned }) => earned) > BEYOND_MAX;
  }
  return { overpaid: once(isOverpaid, nameOf(fake)) };
}

/** Returns a `take` function that cycles through the programs in a fixed pseudo-random order. */
function through<Program extends Changed>(
  programs: readonly Program[],
  sample: (program: Program, index: number, signal: AbortSignal) => Promise<(ErrorTallies & PointsSample) | undefined>,
): Series["take"] {
  const ordered = shuffled(programs, nameOf);
  return async (index, signal) => {
    const program = ordered[index % ordered.length];
    const taken = await sample(program, index, signal);
    if (taken === undefined || signal.aborted) return undefined;
    const { scores, gains, ...findings } = taken;
    return { program: nameOf(program), findings, ...(scores && { scores }), ...(gains && { gains }) };
  };
}

/** @param kit the folder of the built kit that executes the runs */
export function planFor(kit: string): Series[] {
  const owed = mutants.filter(isOwed);
  const wrong = through(owed, (mutant, _, signal) => sampleWrong(mutant, { kit, signal }));
  const correct = through(variants, (variant, i, signal) => sampleCorrect(variant, BASE + i, { kit, signal }));
  const fake = through(fakes, (each, _, signal) => sampleFake(each, { kit, signal }));
  const pairs = pairsOf(shuffled(owed, nameOf));
  const salts = through(owed, (mutant, _, signal) => sampleSalts(mutant, { kit, signal }));
  const fixes = through(pairs, (pair, _, signal) => sampleFixes(pair, { kit, signal }));
  return [
    { name: "wrong", share: 6, length: owed.length, take: wrong },
    { name: "correct", share: 3, length: Infinity, take: correct },
    { name: "fakes", share: 1, length: fakes.length, take: fake },
    { name: "salts", share: 2, length: owed.length, take: salts },
    { name: "fixes", share: 1, length: pairs.length, take: fixes },
  ];
}
