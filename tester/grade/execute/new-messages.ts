/** Updates the messages in stored grades when the kit's explanations have changed. Only the failing runs are repeated. */
import { parseToken } from "../../course/token";
import type { LabPlan } from "../plan";
import type { LabGrade, TestGrade } from "../result";

/** Excludes runs that the watchdog killed, which have no trace, and machine-dependent runs, which may not fail again. */
function hasDiagnosis({ failure, note }: TestGrade): boolean {
  return failure !== undefined && failure.violation.n > 0 && note === undefined;
}

/** Returns a plan with only the runs that the result's messages describe. */
export function failingRuns(result: LabGrade, plan: LabPlan): LabPlan {
  const tests = plan.tests.flatMap((test) => {
    const failed = result.tests.find((each) => each.scenario === test.name && hasDiagnosis(each));
    const run = failed && parseToken(failed.failure!.token);
    return run === undefined ? [] : [{ ...test, seeds: [run.seed] }];
  });
  return { ...plan, tests };
}

/** Returns `kept` with the new message for each run that broke the same law in `again`. */
export function withMessages(kept: LabGrade, again: LabGrade): LabGrade {
  const tests = kept.tests.map((test) => {
    const failure = again.tests.find((each) => each.scenario === test.scenario && hasDiagnosis(each))?.failure;
    const isSame = failure?.token === test.failure?.token && failure?.violation.law === test.failure?.violation.law;
    return failure !== undefined && isSame ? { ...test, failure } : test;
  });
  return { ...kept, tests };
}
