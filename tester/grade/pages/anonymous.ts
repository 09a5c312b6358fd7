/** Removes the names from a class's grades, so that the report can be shown in a lecture or to an outsider. */
import { withholdRuns } from "../hidden-run";
import { labWithoutHiddenTests } from "../hidden-test";
import type { Grade, LabGrade } from "../result";
import { sha256 } from "../../base/platform/sha256";

/** Returns a sort key that doesn't reveal the alphabetical order of the names. */
function orderOf({ submission, submissionHash }: Grade): string {
  return sha256([`${submissionHash}\n${submission}`]);
}

/** Replaces the names with numbers, and removes all text that came from the submissions. Points and verdicts stay. */
export function withoutNames(grades: readonly Grade[]): Grade[] {
  const digits = String(grades.length).length;
  const inOrder = [...grades].sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
  return inOrder.map(({ labs, lateness, worth, adjustments }, i) => ({
    submission: `student-${String(i + 1).padStart(digits, "0")}`,
    submissionHash: "",
    notes: [],
    ...withholdRuns({ labs: labs.map(labWithoutHiddenTests).map(withoutReasons) }, () => true),
    lateness,
    worth,
    adjustments: adjustments?.map((each) => ({ ...each, reason: "" })),
  }));
}

/** Removes compiler errors and reasons, because they quote code and name files. */
function withoutReasons({ because, ...lab }: LabGrade): LabGrade {
  return { ...lab, problems: [], ...(lab.status === "not-run" ? { because } : {}) };
}
