/** Groups the failed tests of one lab part by cause, so that a student's page explains each cause once. */
import { groupBy } from "../../base/group-by";
import { failedOnHiddenSeed } from "../hidden-run";
import type { LabGrade, TestGrade } from "../result";

export interface FailureGroup {
  /** The test whose failure is shown in full. */
  shown: TestGrade;
  others: TestGrade[];
}

/** Returns the grouping key. A test with no failure, or with its own note, gets its own group. */
function keyOf({ failure, note, scenario, verdict }: TestGrade): string {
  return failure === undefined || note !== undefined ? `test ${scenario}` : `${verdict} ${failure.cause}`;
}

/**
 * Returns the groups in the order of the tests. Each group shows in full the failure that is easiest for the student to study:
 * preferably one with a public seed, and among those, one with a timeline.
 */
export function failureGroups({ tests }: LabGrade, hasTimeline: (test: TestGrade) => boolean): FailureGroup[] {
  const failed = tests.filter(({ verdict }) => verdict !== "pass");
  return [...groupBy(failed, keyOf).values()].map((all) => {
    const open = all.filter((test) => !failedOnHiddenSeed(test));
    const shown = open.find(hasTimeline) ?? open.at(0) ?? all.find(hasTimeline) ?? all[0];
    return { shown, others: all.filter((test) => test !== shown) };
  });
}
