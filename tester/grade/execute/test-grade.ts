/** Turns the runs of one test into its result in a grade. */
import { sha256 } from "../../base/platform/sha256";
import { notExercisedIn } from "../../run/order/schedule";
import { warningsIn, type RunOutcome } from "../../run/outcome";
import { isFailedFollowUp } from "../../run/points";
import type { ScenarioResult } from "../../run/result";
import { isHiddenSeed, scheduleOf, type Credit, type LabPlan, type PlannedTest } from "../plan";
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
  const warnings = warningsIn(runs);
  const notExercised = result.verdict === "pass" ? notExercisedIn(runs) : [];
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
    ...(planned.schedule && { seedsMax: planned.seeds.length }),
    ...(notExercised.length > 0 && { notExercised }),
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
  const { seeds, retries = [] } = scheduleOf(test);
  const retried = retries.filter((seed) => runs.some((run) => run.seed === seed));
  // The seed that follows a failure is left out, since its presence would reveal that failure.
  const open = new Set([...seeds, ...retried].filter((seed) => !isHiddenSeed(test, seed)));
  return {
    planned: open.size,
    passed: runs.filter(({ seed, verdict }) => verdict === "pass" && open.has(seed)).length,
  };
}

function hashOf(runs: readonly RunOutcome[]): string {
  return sha256([runs.map(({ traceHash }) => traceHash).join("\n")]);
}
