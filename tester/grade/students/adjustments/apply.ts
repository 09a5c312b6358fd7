/**
 * Applies the instructor's adjustments (added points, or a set total) to a class. A student who submitted nothing gets
 * a grade from a total or a bonus, but never from a deduction. If an unmatched submission may be hers, only a total
 * counts, because there is nothing to add to.
 *
 * Added points still count after a resubmission, because a bonus for finding a mistake in the handout holds for any
 * files.
 */
import { without } from "../../../base/lists";
import { sumBy } from "../../../base/sum";
import type { Adjustment } from "../../../score/corrections";
import { type Absent, type Grade, type GradesFile, type LabGrade } from "../../result";
import { withHandGrades } from "../../hand-graded";
import { withWaiver } from "../missing-time";
import { absenteeName, studentKey } from "../../student";
import { adjustmentsOf, applyAdjustments, areSameAdjustments, type Adjustments } from "./adjustments-file";
import { withTotalChecked } from "./totals";

const NOTHING_SUBMITTED = "Nothing was submitted.";

/** Returns the class with these adjustments instead of its old ones. */
export function withAdjustments(file: GradesFile, adjustments: Adjustments): GradesFile {
  const submitted = file.grades.filter(({ isAbsent }) => !isAbsent);
  const previouslyAdjusted = file.grades.flatMap(({ isAbsent, students = [] }) => (isAbsent ? students : []));
  const absent: Absent[] = [...previouslyAdjusted, ...(file.absent ?? [])];
  const mayHaveWork = makeMayHaveWorkCheck(file);
  const stored = adjustmentsOf(file.grades);
  const adjustedAbsentees = absent.filter((student) => {
    const own = adjustments.get(absenteeName(student));
    if (own === undefined || submitted.length === 0 || student.open !== undefined) return false;
    // A stored grade changes only with its rows, or in a regrade.
    if (isDeduction(own) && !areSameAdjustments(own, stored.get(absenteeName(student)))) return false;
    return !mayHaveWork(student) || own.some(({ kind }) => kind === "total");
  });
  const grades = [...submitted, ...adjustedAbsentees.map((student) => emptyGrade(student, submitted[0]))];
  return withHandGrades({
    ...file,
    grades: applyAdjustments(grades, adjustments).map((grade) =>
      withTotalChecked(withWaiver(withProblems(grade, adjustments))),
    ),
    absent: file.absent && without(absent, adjustedAbsentees),
  });
}

export function isDeduction(rows: readonly Adjustment[]): boolean {
  return sumBy(rows, ({ points }) => points) < 0;
}

/** Returns a function that says whether a student without a submission may have made one. */
function makeMayHaveWorkCheck({ grades, students = [] }: GradesFile): (student: Absent) => boolean {
  const hasUnmatchedSubmission = grades.some((grade) => grade.students === undefined && !grade.isForNobody);
  const missing = new Set(students.filter(({ isMissing }) => isMissing).map(({ key }) => key));
  return (student) => hasUnmatchedSubmission || missing.has(studentKey(student));
}

function withProblems(grade: Grade, { problems = [] }: Adjustments): Grade {
  const own = problems.filter(({ submissions }) => submissions.includes(grade.submission));
  const others = (grade.doubts ?? []).filter(({ about }) => about !== "adjustment row");
  return { ...grade, doubts: [...others, ...own.map(({ text }) => ({ about: "adjustment row", text }))] };
}

/** Returns 0 points for the lab parts that a classmate was graded on. */
function emptyGrade(student: Absent, classmate: Grade): Grade {
  return {
    submission: absenteeName(student),
    submissionHash: "",
    notes: [NOTHING_SUBMITTED],
    labs: classmate.labs.map(emptyLab),
    students: [student],
    isAbsent: true,
    worth: classmate.worth,
  };
}

function emptyLab({ lab, points }: LabGrade): LabGrade {
  return {
    lab,
    status: "rejected",
    points,
    earned: 0,
    because: NOTHING_SUBMITTED,
    isByHand: true,
    problems: [],
    tests: [],
  };
}
