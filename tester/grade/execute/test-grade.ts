/** Turns the runs of one test into its result in a grade. */
import { sha256 } from "../../base/platform/sha256";
import { curvesOf } from "../../report/performance/curve";
import { findUnreachedGoals } from "../../run/order/schedule";
import { collectWarnings, type RunOutcome } from "../../run/outcome";
import type { ScenarioResult } from "../../run/result";
import type { LabPlan, PlannedTest } from "../plan";
import type { TestGrade } from "../result";
import { countPassedSeeds, earnedBySeeds } from "../../score/test-score";

const OUT_OF_TIME = "grading ran out of time";

export function outOfTimeGrade(test: PlannedTest): TestGrade {
  const { name: scenario, title, points, seeds } = test;
  const counts = { seedsPlanned: seeds.length, seedsRun: 0, seedsPassed: 0 };
  return { scenario, title, points, earned: 0, verdict: "unknown", ...counts, reason: OUT_OF_TIME, hash: hashOf([]) };
}

export function buildTestGrade(result: ScenarioResult, plan: LabPlan, failure: TestGrade["failure"]): TestGrade {
  const { scenario, title, points, penalizedBy, failedFamilies, seedsPlanned, runs } = result;
  const seedsPassed = countPassedSeeds(runs);
  const planned = plan.tests.find(({ name }) => name === scenario)!;
  const warnings = collectWarnings(runs);
  const notExercised = result.verdict === "pass" ? findUnreachedGoals(runs) : [];
  const reason = whyPointsUnknown(result);
  const curves = curvesOf(runs);
  return {
    scenario,
    title,
    points,
    earned: earnedBySeeds({ points, seedsPassed, seedsPlanned }),
    verdict: reason === undefined ? result.verdict : "unknown",
    seedsPlanned,
    ...(planned.schedule && { seedsMax: planned.seeds.length }),
    ...(notExercised.length > 0 && { notExercised }),
    seedsRun: runs.length,
    seedsPassed,
    cappedBy: plan.hasDeductions ? penalizedBy : undefined,
    ...(failedFamilies && { failedFamilies }),
    reason,
    failure: reason === undefined ? failure : undefined,
    ...(warnings.length > 0 && { warnings }),
    ...(curves.length > 0 && { curves }),
    hash: hashOf(runs),
  };
}

/** If the test's points depend on a run that is missing or has no verdict, returns why they aren't known yet. */
function whyPointsUnknown({ runs, lacks }: ScenarioResult): string | undefined {
  if (lacks !== "runs") return undefined;
  return runs.find(({ verdict }) => verdict === "unknown")?.reason ?? OUT_OF_TIME;
}

function hashOf(runs: readonly RunOutcome[]): string {
  const lines = runs.map((run) => (run.verdict === "pass" ? JSON.stringify([run.token, run.stats]) : run.traceHash));
  return sha256([lines.join("\n")]);
}
