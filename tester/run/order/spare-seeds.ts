/**
 * Decides how many spare (additional) seeds each test runs, once its lab part has failed somewhere. A test earns points
 * in proportion to the seeds that pass.
 *
 * With a single seed, the score would depend on its luck. So each further one goes where it lowers
 * the score's variance most for its cost. Costs ("work") are counted in events, and each decision waits for all earlier
 * runs, so neither the machine nor the number of jobs matters.
 *
 * Passing tests get spare seeds too, because a test that fails half the time passes its first seed half the time.
 */
import { sumBy } from "../../base/sum";
import { SEEDS_MAX, type SeedSchedule } from "../../course/tiers";
import { isFailure, isOrdinaryFailure } from "../../score/run";
import { workOf, type RunOutcome } from "../outcome";
import { isOutOfControl } from "./early-stop";

/** A lab part needs no more seeds once the standard error of its tests' points is this small. */
const ERROR_MAX = 1;

/** A seed is worth its work only if it lowers the variance of those points by this much for each event. */
const GAIN_MIN = 1 / 200_000;

/**
 * The most work that a lab part's failed and spare seeds are expected to take, in events of TypeScript.
 *
 * Failed runs count too. A program whose failures are long fails most of its runs, so further seeds would cost much and
 * change little.
 */
const EXTRA_WORK_MAX = 1_000_000;

/** A test's runs so far. */
export interface SampledTest {
  points: number;
  runs: readonly RunOutcome[];
  /** How many of them were planned. The others are spares. */
  planned: number;
  schedule: SeedSchedule;
}

/**
 * Whether a test runs no more seeds after this one: the code isn't written yet, or each run would cost seconds. An
 * empty `traceHash` means that the run was killed at a limit or crashed its process.
 */
export function shouldEndTest(run: RunOutcome): boolean {
  return isOrdinaryFailure(run) && (run.verdict === "not-started" || run.traceHash === "" || isOutOfControl(run));
}

/** Returns the next spare seed of a test, or undefined if it can have no more. */
export function nextSpareSeed(schedule: SeedSchedule, runs: readonly RunOutcome[]): number | undefined {
  if (runs.length >= SEEDS_MAX || runs.some(({ verdict }) => verdict === "unknown")) return undefined;
  const isNew = (seed: number): boolean => runs.every((run) => run.seed !== seed);
  return runs.some(shouldEndTest) ? undefined : schedule.spares?.find(isNew);
}

function countPasses(runs: readonly RunOutcome[]): number {
  return runs.length - runs.filter(isOrdinaryFailure).length;
}

/**
 * Returns the variance of the points that one seed gives a test, as expected under a beta distribution.
 *
 * @param partPassRate the share of seeds that pass in the whole lab part. It counts as one more run, because a program
 *   that fails in many tests may also fail in one that it has passed so far.
 */
function varianceOf({ points, runs }: SampledTest, partPassRate: number): number {
  const passes = countPasses(runs) + partPassRate;
  const trials = runs.length + 1;
  return (points * points * passes * (trials - passes)) / (trials * (trials + 1));
}

/** The seeds that a test is expected to need. `work` is that of one seed. */
interface SeedPlan {
  seeds: number;
  variance: number;
  work: number;
}

/** Returns how much one more seed lowers the variance of the score, for each event of work. */
function gainOf({ variance, seeds, work }: SeedPlan): number {
  return variance / (seeds * (seeds + 1) * work);
}

/**
 * Adds seeds to the plans until the score is steady enough, or no seed is worth its work. It ignores the error that no
 * further seed can lower.
 */
function allocateSeeds(plans: readonly SeedPlan[], budget: number): void {
  for (let workLeft = budget; ;) {
    const improvable = plans.filter(
      ({ seeds, variance, work }) => variance > 0 && seeds < SEEDS_MAX && work <= workLeft,
    );
    if (sumBy(improvable, ({ variance, seeds }) => variance / seeds) <= ERROR_MAX * ERROR_MAX) return;
    const best = improvable.reduce((a, b) => (gainOf(b) > gainOf(a) ? b : a));
    if (gainOf(best) < GAIN_MIN) return;
    best.seeds++;
    workLeft -= best.work;
  }
}

/** Returns the work of the runs that a correct program wouldn't have needed, or would have ended sooner. */
function extraWorkOf({ runs, planned }: SampledTest): number {
  return sumBy(
    runs.filter((run, i) => i >= planned || isOrdinaryFailure(run)),
    workOf,
  );
}

/**
 * Returns the number of seeds that each test of a lab part should have after the next round. A round at most doubles
 * a test's seeds, so that its results can guide the next one.
 *
 * @param eventWeight the cost of an event in the program's language
 */
export function planSeedCounts(tests: readonly SampledTest[], eventWeight: number): number[] {
  // The mean pass rate of the tests, with one imaginary test at 1/2 so that the rate is never 0 or 1.
  const partPassRate = (sumBy(tests, ({ runs }) => countPasses(runs) / runs.length) + 1 / 2) / (tests.length + 1);
  const plans = tests.map((test) => ({
    seeds: test.runs.length,
    variance:
      test.runs.some(shouldEndTest) || nextSpareSeed(test.schedule, test.runs) === undefined
        ? 0
        : varianceOf(test, partPassRate),
    work: sumBy(test.runs, workOf) / test.runs.length,
  }));
  const workLeft = EXTRA_WORK_MAX / eventWeight - sumBy(tests, extraWorkOf);
  if (tests.some(({ runs }) => runs.some(isFailure))) allocateSeeds(plans, workLeft);
  return plans.map(({ seeds }, i) => Math.min(seeds, 2 * tests[i].runs.length));
}

/**
 * Whether the seeds that a test didn't run count as failed. They do if a run has ended it although others passed, since
 * giving up early could otherwise pay.
 */
export function forfeitsSpares({ spares }: SeedSchedule, runs: readonly RunOutcome[]): boolean {
  return spares !== undefined && runs.some(shouldEndTest) && !runs.every(isOrdinaryFailure);
}
