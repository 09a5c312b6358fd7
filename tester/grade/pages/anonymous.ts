/** Removes the names from a class's grades, so that the report can be shown in a lecture or to an outsider. */
import { withholdRuns, labWithoutHiddenTests } from "../hidden";
import { isUnsettled, type Grade, type LabGrade } from "../result";
import { sha256 } from "../../base/platform/sha256";

/** Stands for the authors of a submission whose total doesn't count, so that both reports have the same median. */
const WITH_SEVERAL = { name: "", id: "", login: "", section: "", submissions: 2 };

/** Returns a sort key that doesn't reveal the alphabetical order of the names. */
function orderOf({ submission, submissionHash }: Grade): string {
  return sha256([`${submissionHash}\n${submission}`]);
}

/** Replaces the names with numbers, and removes all text that came from the submissions. Points and verdicts stay. */
export function withoutNames(grades: readonly Grade[]): Grade[] {
  const digits = String(grades.length).length;
  const inOrder = [...grades].sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
  return inOrder.map(({ labs, lateness, worth, adjustments, students }, i) => ({
    submission: `student-${String(i + 1).padStart(digits, "0")}`,
    submissionHash: "",
    notes: [],
    ...withholdRuns({ labs: labs.map(labWithoutHiddenTests).map(withoutReasons) }, () => true),
    ...(isUnsettled({ students }) && { students: [WITH_SEVERAL] }),
    lateness,
    worth,
    adjustments: adjustments?.map((each) => ({ ...each, reason: "" })),
  }));
}

/**
 * Removes compiler errors, reasons, warnings and missed goals, because they quote code, and name files and hidden
 * seeds.
 */
function withoutReasons({ because, ...lab }: LabGrade): LabGrade {
  const tests = lab.tests.map(({ warnings, notExercised, ...test }) => test);
  return { ...lab, tests, problems: [], ...(lab.status === "not-run" ? { because } : {}) };
}
