/**
 * Updates the messages in stored grades when the kit's explanations have changed. Only the failing runs are repeated.
 */
import { parseToken } from "../../course/token";
import type { LabPlan } from "../plan";
import type { LabGrade, TestGrade } from "../result";

/**
 * False if the watchdog killed the run, which leaves no trace, or if the run depends on the machine and may not fail
 * again.
 */
function hasDiagnosis({ failure, note }: TestGrade): boolean {
  return failure !== undefined && failure.violation.n > 0 && note === undefined;
}

/** Returns a plan with only the runs that the result's messages describe. */
export function failingRuns(result: LabGrade, plan: LabPlan): LabPlan {
  const tests = plan.tests.flatMap(({ schedule, ...test }) => {
    const failed = result.tests.find((each) => each.scenario === test.name && hasDiagnosis(each));
    const run = failed && parseToken(failed.failure!.token);
    return run === undefined ? [] : [{ ...test, seeds: [run.seed] }];
  });
  return { ...plan, tests };
}

/** Returns `kept`, with each failure replaced by the one in `again` if both are for the same run and the same law. */
export function withMessages(kept: LabGrade, again: LabGrade): LabGrade {
  const tests = kept.tests.map((test) => {
    const failure = again.tests.find((each) => each.scenario === test.scenario && hasDiagnosis(each))?.failure;
    const isSame = failure?.token === test.failure?.token && failure?.violation.law === test.failure?.violation.law;
    return failure !== undefined && isSame ? { ...test, failure } : test;
  });
  return { ...kept, tests };
}
