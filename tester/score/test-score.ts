/**
 * Scores one test from its runs, one for each seed. It also notes which runs cost the whole lab part points, through
 * the safety cap or the percentage deductions of "the scale" (part-score.ts).
 *
 * A failed run earns nothing. Giving it 5 % if it breaks no safety law would break ties among the lowest scores. But a
 * program that does nothing would then earn more than one that is off by one.
 */
import { FAMILIES, type Family } from "./families";
import { roundPoints } from "./round-points";
import { givesPartialCredit, type PartRules } from "./rules";
import { costsTest, isFailedFollowUp, type ScoredRun } from "./run";

/** A run that counts against the whole lab part, through the cap or the scale, and why. */
export interface PenalizedRun {
  token: string;
  because: "safety" | "follow-up";
}

export interface TestScore {
  points: number;
  earned: number;
  /**
   * The test's first run that caps or scales the lab part. The scale prefers an unsafe run. A test worth no points has
   * none.
   */
  penalizedBy?: PenalizedRun | undefined;
  /** Under the scale, the families of its audits and walks that failed. */
  failedFamilies?: Family[] | undefined;
  /**
   * What is still missing: runs that decide the test's own points, only its extra runs (audits and walks), or only the
   * spare seeds, which the scale adds to every test of a lab part that has a failure.
   */
  lacks?: "runs" | "audits" | "spare seeds" | undefined;
}

interface TestRuns {
  points: number;
  runs: readonly ScoredRun[];
  /** The number of runs that the test needs in order to earn all its points. */
  seedsPlanned: number;
}

export function scoreTest({ points, runs, seedsPlanned }: TestRuns, rules: PartRules): TestScore {
  const seedsPassed = countPassedSeeds(runs, rules);
  const seedsFailed = runs.filter((run) => costsTest(run, rules)).length;
  const isLost = !givesPartialCredit(rules) && seedsFailed > 0;
  const isDecided = isLost || (runs.length > 0 && seedsPassed + seedsFailed === seedsPlanned);
  return {
    points,
    earned: earnedBySeeds({ points, seedsPassed, seedsPlanned }, rules),
    ...(points > 0 && findPenalties(runs, rules)),
    lacks: isDecided ? undefined : "runs",
  };
}

export function countPassedSeeds(runs: readonly ScoredRun[], rules: PartRules): number {
  return runs.filter((run) => run.verdict !== "unknown" && !costsTest(run, rules)).length;
}

export function earnedBySeeds(
  { points, seedsPassed, seedsPlanned }: { points: number; seedsPassed: number; seedsPlanned: number },
  rules: PartRules,
): number {
  if (seedsPassed === 0 || (!givesPartialCredit(rules) && seedsPassed < seedsPlanned)) return 0;
  return roundPoints((points * seedsPassed) / seedsPlanned);
}

function findPenalties(
  runs: readonly ScoredRun[],
  { safetyCap }: PartRules,
): Pick<TestScore, "penalizedBy" | "failedFamilies"> {
  if (safetyCap !== "scale") return { penalizedBy: safetyCap === undefined ? undefined : findPenalizedRun(runs) };
  const failedFamilies = FAMILIES.filter((family) => runs.some((run) => run.failedFamilies?.includes(family)));
  const penalizedBy = findPenalizedRun(runs.filter((run) => run.breaksSafety)) ?? findPenalizedRun(runs);
  return { penalizedBy, ...(failedFamilies.length > 0 && { failedFamilies }) };
}

function findPenalizedRun(runs: readonly ScoredRun[]): PenalizedRun | undefined {
  const run = runs.find((each) => each.breaksSafety ?? isFailedFollowUp(each));
  return run && { token: run.token, because: run.breaksSafety ? "safety" : "follow-up" };
}
