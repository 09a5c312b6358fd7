/**
 * Decides how many seeds a test runs under the scale, once its lab part has failed somewhere. A single seed would let
 * the salt move the score. More runs never lower these numbers, so the order in which runs finish doesn't matter.
 */
import { SEEDS_MAX, type SeedSchedule } from "../../course/tiers";
import { isFailedFollowUp, isFailure } from "../../score/run";
import type { RunOutcome } from "../outcome";
import { isOutOfControl } from "./early-stop";

/** The seeds of each test after any failure. Only this many are followed by audits and walks. */
export const SEEDS_AFTER_FAILURE = 3;

/**
 * The seeds of each test once some test's seeds disagree. That program fails by chance, so three passes prove little.
 */
const SEEDS_AFTER_DISAGREEMENT = 8;

function failsItself(run: RunOutcome): boolean {
  return isFailure(run) && !isFailedFollowUp(run);
}

function disagree(runs: readonly RunOutcome[]): boolean {
  return runs.some(failsItself) && !runs.every(failsItself);
}

/** Whether a test runs no more seeds after this one: the code isn't written yet, or each run would cost seconds. */
export function endsTest(run: RunOutcome): boolean {
  return failsItself(run) && (run.verdict === "not-started" || run.traceHash === "" || isOutOfControl(run));
}

/**
 * Returns the fewest seeds that each test of a lab part must run.
 *
 * @param tests the runs of each test that has points
 */
export function seedsMinAfter(tests: readonly (readonly RunOutcome[])[]): number {
  if (tests.some(disagree)) return SEEDS_AFTER_DISAGREEMENT;
  return tests.flat().some(isFailure) ? SEEDS_AFTER_FAILURE : 0;
}

/**
 * Returns the number of seeds that a test's share is out of, if a run ended it although other seeds passed. The seeds
 * that it didn't run count as failed. Otherwise, a program that passes only the public seed could give up early and
 * keep half the points.
 */
export function seedsOfEndedTest({ spares }: SeedSchedule, runs: readonly RunOutcome[]): number | undefined {
  return spares !== undefined && runs.some(endsTest) && disagree(runs) ? SEEDS_MAX : undefined;
}

/** Returns the next spare seed of a test, or undefined if it has enough. */
export function spareSeed(
  { spares = [] }: SeedSchedule,
  runs: readonly RunOutcome[],
  seedsMin: number,
): number | undefined {
  if (runs.some((run) => run.verdict === "unknown" || endsTest(run))) return undefined;
  if (runs.length >= (disagree(runs) ? SEEDS_MAX : seedsMin)) return undefined;
  return spares.find((seed) => runs.every((run) => run.seed !== seed));
}
