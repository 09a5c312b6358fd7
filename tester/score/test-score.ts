/**
 * Scores one test: it earns the share of its seeds that pass. It also notes which runs cause deductions (scale.ts).
 *
 * A failed run earns nothing. Giving it 5 % if it breaks no safety law would break ties among the lowest scores. But a
 * program that does nothing would then earn more than one that is off by one.
 */
import { FAMILIES, type Family } from "./families";
import { roundPoints } from "./round-points";
import { isFailedFollowUp, isOrdinaryFailure, type ScoredRun } from "./run";

/** A run that counts against the whole lab part, and why. */
export interface PenalizedRun {
  token: string;
  because: "safety" | "follow-up";
}

export interface TestScore {
  points: number;
  earned: number;
  /** The test's first unsafe run, or else its first failed extra run. A test worth no points has none. */
  penalizedBy?: PenalizedRun | undefined;
  /** The families of its audits and walks that failed. */
  failedFamilies?: Family[] | undefined;
  /**
   * What is still missing: runs that decide the test's own points, only its extra runs (audits and walks), or only the
   * spare seeds, which every test of a lab part gets after a failure.
   */
  lacks?: "runs" | "audits" | "spare seeds" | undefined;
}

interface TestRuns {
  points: number;
  runs: readonly ScoredRun[];
  /** The number of runs that the test needs in order to earn all its points. */
  seedsPlanned: number;
}

export function scoreTest({ points, runs, seedsPlanned }: TestRuns): TestScore {
  const seedsPassed = countPassedSeeds(runs);
  const isDecided = runs.length > 0 && seedsPassed + runs.filter(isOrdinaryFailure).length === seedsPlanned;
  return {
    points,
    earned: earnedBySeeds({ points, seedsPassed, seedsPlanned }),
    ...(points > 0 && findPenalties(runs)),
    lacks: isDecided ? undefined : "runs",
  };
}

export function countPassedSeeds(runs: readonly ScoredRun[]): number {
  return runs.filter((run) => run.verdict !== "unknown" && !isOrdinaryFailure(run)).length;
}

export function earnedBySeeds(test: { points: number; seedsPassed: number; seedsPlanned: number }): number {
  return test.seedsPassed === 0 ? 0 : roundPoints((test.points * test.seedsPassed) / test.seedsPlanned);
}

function findPenalties(runs: readonly ScoredRun[]): Pick<TestScore, "penalizedBy" | "failedFamilies"> {
  const failedFamilies = FAMILIES.filter((family) => runs.some((run) => run.failedFamilies?.includes(family)));
  const penalizedBy = findPenalizedRun(runs.filter((run) => run.breaksSafety)) ?? findPenalizedRun(runs);
  return { penalizedBy, ...(failedFamilies.length > 0 && { failedFamilies }) };
}

function findPenalizedRun(runs: readonly ScoredRun[]): PenalizedRun | undefined {
  const run = runs.find((each) => each.breaksSafety ?? isFailedFollowUp(each));
  return run && { token: run.token, because: run.breaksSafety ? "safety" : "follow-up" };
}
