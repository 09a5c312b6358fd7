import { sumBy } from "../../base/sum";
import type { LabPlan, PlannedTest } from "../plan";
import type { LabGrade, TestGrade } from "../result";
import { scoredLab } from "./unit";
import { earnedBySeeds } from "../../score/test-score";
import { indexBy } from "../../base/group-by";

/** Returns why a result from a file or from another machine doesn't match this plan, or undefined if it matches. */
export function planMismatch(result: LabGrade, plan: LabPlan): string | undefined {
  if (result.lab !== plan.lab) return `it is for lab ${result.lab} instead of ${plan.lab}`;
  const points = sumBy(plan.tests, (test) => test.points);
  if (result.points !== points) return `its maximum is ${result.points} points instead of ${points}`;
  if (result.status !== "graded") return undefined;
  const planned = indexBy(plan.tests, "name");
  const strange = result.tests.find(({ scenario }) => !planned.has(scenario));
  if (strange !== undefined) return `there is no test ${plan.lab}/${strange.scenario}`;
  if (result.tests.length !== plan.tests.length) return "tests are missing";
  for (const test of result.tests) {
    const mismatch = testMismatch(test, planned.get(test.scenario)!, plan);
    if (mismatch !== undefined) return `${plan.lab}/${test.scenario}: ${mismatch}`;
  }
  const { cap, earned } = scoredLab(plan.lab, result.tests, plan);
  if (result.cap !== cap) return `its cap is ${result.cap ?? "none"}, but its test results imply ${cap ?? "none"}`;
  return result.earned === earned ? undefined : `it has ${result.earned} points, but its test results imply ${earned}`;
}

function testMismatch(
  test: TestGrade,
  { points, seeds, schedule, isHidden }: PlannedTest,
  rules: LabPlan,
): string | undefined {
  if (test.hidden !== isHidden) return isHidden ? "it should be marked as hidden" : "it shouldn't be marked as hidden";
  if (test.points !== points) return `its maximum is ${test.points} points instead of ${points}`;
  const most = Math.max(test.seedsPlanned, (schedule && test.seedsMax) ?? 0);
  if (most !== seeds.length) return `it has ${most} seeds instead of ${seeds.length}`;
  // A test with a machine-dependent result earns no points.
  const earned = test.note === undefined ? earnedBySeeds(test, rules) : 0;
  return test.earned === earned ? undefined : `its ${test.earned} points don't match the number of seeds that passed`;
}
