/** Turns the runs of one test into its result in a grade. */
import { sha256 } from "../../base/platform/sha256";
import { warningsIn, type RunOutcome } from "../../run/outcome";
import { isFailedFollowUp } from "../../run/points";
import type { ScenarioResult } from "../../run/result";
import { isHiddenSeed, openSeedsOf, type Credit, type LabPlan, type PlannedTest } from "../plan";
import { rounded, type TestGrade } from "../result";

const OUT_OF_TIME = "grading ran out of time";

export function outOfTime(test: PlannedTest): TestGrade {
  const { name: scenario, title, points, seeds } = test;
  const counts = { seedsPlanned: seeds.length, seedsRun: 0, seedsPassed: 0, openSeeds: openSeedsIn([], test) };
  return { scenario, title, points, earned: 0, verdict: "unknown", ...counts, reason: OUT_OF_TIME, hash: hashOf([]) };
}

export function earnedBySeeds(
  { points, seedsPassed, seedsPlanned }: Pick<TestGrade, "points" | "seedsPassed" | "seedsPlanned">,
  credit: Credit,
): number {
  return credit === "fraction" || seedsPassed === seedsPlanned ? rounded((points * seedsPassed) / seedsPlanned) : 0;
}

export function testGrade(result: ScenarioResult, plan: LabPlan, failure: TestGrade["failure"]): TestGrade {
  const { scenario, title, points, seedsPlanned, runs } = result;
  const planned = plan.tests.find(({ name }) => name === scenario)!;
  const warnings = warningsIn(runs.filter(({ seed }) => !isHiddenSeed(planned, seed)));
  const hasCap = plan.safetyCap !== undefined;
  const seedsPassed = runs.filter((run) => run.verdict === "pass" || (hasCap && isFailedFollowUp(run))).length;
  const reason = doubtAbout(result, seedsPassed, plan.credit);
  return {
    scenario,
    title,
    points,
    earned: earnedBySeeds({ points, seedsPassed, seedsPlanned }, plan.credit),
    verdict: reason === undefined ? result.verdict : "unknown",
    seedsPlanned,
    seedsRun: runs.length,
    seedsPassed,
    openSeeds: openSeedsIn(runs, planned),
    cappedBy: hasCap ? result.cappedBy : undefined,
    reason,
    failure: reason === undefined ? failure : undefined,
    ...(warnings.length > 0 && { warnings }),
    hash: hashOf(runs),
  };
}

/** If the test's points depend on a run that is missing or has no verdict, returns why they aren't known yet. */
function doubtAbout({ runs, isComplete }: ScenarioResult, seedsPassed: number, credit: Credit): string | undefined {
  const unknown = runs.filter(({ verdict }) => verdict === "unknown");
  const isLost = credit === "all" && seedsPassed + unknown.length < runs.length;
  if (isLost || (isComplete && unknown.length === 0)) return undefined;
  return unknown.at(0)?.reason ?? OUT_OF_TIME;
}

function openSeedsIn(runs: readonly RunOutcome[], test: PlannedTest): TestGrade["openSeeds"] {
  const passed = runs.filter(({ seed, verdict }) => verdict === "pass" && !isHiddenSeed(test, seed));
  return { planned: openSeedsOf(test), passed: passed.length };
}

function hashOf(runs: readonly RunOutcome[]): string {
  return sha256([runs.map(({ traceHash }) => traceHash).join("\n")]);
}
