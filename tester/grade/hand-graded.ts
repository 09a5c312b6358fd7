/**
 * Grading by hand: the instructor enters a total in the adjustments for a submission that the kit can't test, or that
 * is open (waiting for her decision). That settles it, because the missing test results then don't matter.
 */
import {
  possiblyOwnedSubmissions,
  type LedgerRow,
  whyOpen,
  type Grade,
  type GradesFile,
  type LabGrade,
} from "./result";

const BY_HAND = "The instructor graded this submission by hand.";
const WITHDRAWN = "Its total was removed. To settle this, enter a total in this folder's adjustments.";

/** What the terminal and the class report advise for a lab part that the kit can't test in some submissions. */
export const UNSUPPORTED_ADVICE =
  "To grade a submission by hand, enter its total in adjustments.csv. To drop the lab part for the whole class, leave it out of --labs.";

/** Returns the status that people read. A part that was graded by hand is stored as `rejected`. */
export function displayStatusOf(lab: LabGrade): LabGrade["status"] | "graded by hand" {
  return lab.isByHand ? "graded by hand" : lab.status;
}

export function hasSetTotal({ adjustments = [] }: Grade): boolean {
  return adjustments.some(({ kind }) => kind === "total");
}

/** Settles each open submission that has a total, and reopens one whose total was withdrawn. */
export function withHandGrades(file: GradesFile): GradesFile {
  // A total doesn't settle a submission whose owner is unknown.
  const unclaimed = possiblyOwnedSubmissions(file);
  const changes = new Map<string, Pick<LedgerRow, "state" | "reason">>();
  const grades = file.grades.map((grade): Grade => {
    const { submission, labs, students } = grade;
    const hasTotal = hasSetTotal(grade);
    const open = whyOpen(grade);
    if (hasTotal && open !== undefined && (students !== undefined || !unclaimed.has(submission))) {
      changes.set(submission, { state: "graded", reason: BY_HAND });
      return withPartsGradedByHand(grade);
    }
    if (hasTotal) return { ...grade, labs: labs.map((lab) => (lab.isUnsupported ? markGradedByHand(lab) : lab)) };
    if (grade.isAbsent || !labs.some((lab) => lab.isByHand)) return grade;
    changes.set(submission, { state: "open", reason: WITHDRAWN });
    return { ...grade, labs: labs.map((lab) => (lab.isByHand ? reopenLab(lab) : lab)) };
  });
  const ledger = file.ledger?.map((row) =>
    row.state === "open" || row.state === "graded" ? { ...row, ...changes.get(row.submission) } : row,
  );
  return { ...file, grades, ledger };
}

/** If the grade has a set total, marks the lab parts whose missing results it replaces. */
export function withPartsGradedByHand(grade: Grade): Grade {
  const isReplaced = (lab: LabGrade): boolean => whyOpen(grade) !== undefined || lab.isUnsupported === true;
  return hasSetTotal(grade)
    ? { ...grade, labs: grade.labs.map((lab) => (isReplaced(lab) ? markGradedByHand(lab) : lab)) }
    : grade;
}

function markGradedByHand({ isOpen, openKind, objection, isUnsupported, isInDoubt, ...lab }: LabGrade): LabGrade {
  return { ...lab, status: "rejected", because: BY_HAND, isByHand: true };
}

function reopenLab({ isByHand, ...lab }: LabGrade): LabGrade {
  return { ...lab, status: "fault", because: WITHDRAWN, isOpen: true };
}
