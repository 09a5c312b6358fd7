/** Limits what students see of a hidden test to its number, verdict and points. For hidden seeds, see hidden-run.ts. */
import type { Grade, LabGrade, TestGrade } from "./result";

export const HIDDEN_TEST_WORDS =
  "This test is hidden. It counts toward your grade, and only your instructor can see its runs.";

const FAULT = "The details may reveal a hidden test, so only the instructor can see them, with raftlab grade.";

/** Returns the title that students see for a hidden test, such as `hidden test 1`. */
export function hiddenTitle({ tests }: LabGrade, test: TestGrade): string {
  return `hidden test ${tests.filter(({ hidden }) => hidden).indexOf(test) + 1}`;
}

/**
 * Copies only the listed fields, so that a new field can't leak. The placeholder name contains `_`, unlike any real
 * test's.
 */
function masked(lab: LabGrade, test: TestGrade): TestGrade {
  const { points, earned, verdict } = test;
  const title = hiddenTitle(lab, test);
  const seeds = { seedsPlanned: 0, seedsRun: 0, seedsPassed: 0 };
  return { scenario: title.replaceAll(" ", "_"), title, hidden: true, points, earned, verdict, ...seeds, hash: "" };
}

export function isMasked({ hidden, hash }: TestGrade): boolean {
  return hidden === true && hash === "";
}

/** Returns a lab part as the student may see it. A fault's message is replaced, because it may quote a hidden test. */
export function labWithoutHiddenTests(lab: LabGrade): LabGrade {
  const tests = lab.tests.map((test) => (test.hidden ? masked(lab, test) : test));
  if (lab.isOpen) return { ...lab, because: "Your instructor has to look at this submission before it gets a grade." };
  return { ...lab, tests, ...(lab.status === "fault" && lab.hasHiddenTests && { because: FAULT }) };
}

/** Masks the hidden tests in a whole grade. No option turns this off. */
export function withoutHiddenTests<T extends Pick<Grade, "labs">>(grade: T): T {
  return { ...grade, labs: grade.labs.map(labWithoutHiddenTests) };
}
