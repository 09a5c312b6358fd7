/** What students may read of a hidden test: its number, its verdict and its points. Hidden seeds are in hidden-run.ts. */
import type { Grade, LabGrade, TestGrade } from "./result";

/** Stands in place of all that a hidden test would say. */
export const HIDDEN_TEST_WORDS =
  "This test is hidden. It counts for the grade, and only your instructor can see its runs.";

const FAULT = "The details may concern a hidden test, so only the instructor gets them, from raftlab grade.";

/** Returns what students call a hidden test of this lab part: `hidden test 1`. */
export function hiddenTitle({ tests }: LabGrade, test: TestGrade): string {
  return `hidden test ${tests.filter(({ hidden }) => hidden).indexOf(test) + 1}`;
}

/** It names the fields that stay, so that a new field stays out. No test's file can have a name with `_`. */
function masked(lab: LabGrade, test: TestGrade): TestGrade {
  const { points, earned, verdict } = test;
  const title = hiddenTitle(lab, test);
  const seeds = { seedsPlanned: 0, seedsRun: 0, seedsPassed: 0 };
  return { scenario: title.replaceAll(" ", "_"), title, hidden: true, points, earned, verdict, ...seeds, hash: "" };
}

/** Whether this is only what students may read of a hidden test. */
export function isMasked({ hidden, hash }: TestGrade): boolean {
  return hidden === true && hash === "";
}

/** Returns a lab part as its student may see it. A fault's words may quote the test in which it happened. */
export function labWithoutHiddenTests(lab: LabGrade): LabGrade {
  const tests = lab.tests.map((test) => (test.hidden ? masked(lab, test) : test));
  return { ...lab, tests, ...(lab.status === "fault" && lab.hasHiddenTests && { because: FAULT }) };
}

/** The same for a whole grade. No option turns this off. */
export function withoutHiddenTests<T extends Pick<Grade, "labs">>(grade: T): T {
  return { ...grade, labs: grade.labs.map(labWithoutHiddenTests) };
}
