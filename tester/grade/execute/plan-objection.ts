import { sumBy } from "../../base/sum";
import { scoreOf } from "../../run/points";
import type { LabPlan, PlannedTest } from "../plan";
import type { LabGrade, TestGrade } from "../result";
import { earnedBySeeds } from "./test-grade";

/** Returns why a result from a file or from another machine doesn't match this plan, or undefined if it matches. */
export function planObjection(result: LabGrade, plan: LabPlan): string | undefined {
  if (result.lab !== plan.lab) return `lab ${result.lab} in place of ${plan.lab}`;
  const points = sumBy(plan.tests, (test) => test.points);
  if (result.points !== points) return `${result.points} points to be had, and there are ${points}`;
  if (result.status !== "graded") return undefined;
  const planned = new Map(plan.tests.map((test) => [test.name, test]));
  const strange = result.tests.find(({ scenario }) => !planned.has(scenario));
  if (strange !== undefined) return `there is no test ${plan.lab}/${strange.scenario}`;
  if (result.tests.length !== plan.tests.length) return "tests are missing";
  for (const test of result.tests) {
    const objection = testObjection(test, planned.get(test.scenario)!, plan);
    if (objection !== undefined) return `${plan.lab}/${test.scenario}: ${objection}`;
  }
  const { cap } = scoreOf(result.tests, plan.safetyCap);
  return result.cap === cap ? undefined : `a cap of ${result.cap ?? "none"}, and its tests give ${cap ?? "none"}`;
}

function testObjection(
  test: TestGrade,
  { points, seeds, isHidden }: PlannedTest,
  { credit }: LabPlan,
): string | undefined {
  if (test.hidden !== isHidden) return isHidden ? "open, and it is hidden" : "hidden, and it is open";
  if (test.points !== points) return `${test.points} points to be had, and there are ${points}`;
  if (test.seedsPlanned !== seeds.length) return `${test.seedsPlanned} seeds, and there are ${seeds.length}`;
  // A test that depends on the machine earns nothing.
  const earned = test.note === undefined ? earnedBySeeds(test, credit) : 0;
  return test.earned === earned ? undefined : `${test.earned} points, which its seeds haven't earned`;
}
