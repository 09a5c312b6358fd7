/** A class without names: to show in a lecture, or to somebody who must not know the students. */
import { createHash } from "node:crypto";
import { withholdRuns } from "../hidden-run";
import { labWithoutHiddenTests } from "../hidden-test";
import type { Grade, LabGrade } from "../result";

/** Nothing of it tells the order of names. */
function orderOf({ submission, submissionHash }: Grade): string {
  return createHash("sha256").update(`${submissionHash}\n${submission}`).digest("hex");
}

/** The same points and verdicts under numbers, and nothing that a submission had a say in: no files, output or messages. */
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

/** A compiler quotes the code, and a reason names files. */
function withoutReasons({ because, ...lab }: LabGrade): LabGrade {
  return { ...lab, problems: [], ...(lab.status === "not-run" ? { because } : {}) };
}
