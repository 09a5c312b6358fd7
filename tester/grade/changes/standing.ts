/**
 * Pairs up the students of two gradings of a class, so that their grades can be compared. A standing is what one
 * grading gives one student: the grade, the total, and the deadline that applied.
 */
import { indexBy } from "../../base/index-by";
import { hasTotal, submissionNamesOf, type Grade, type GradesFile } from "../result";
import { sheetOf } from "../sheet";
import { pairRows } from "../students/join/join";
import { gradeFinder, isInOtherShard } from "../students/published";
import type { StudentRow } from "../students/row";
import { makeEnrollmentCheck, labelOfRow, rowsBySubmission } from "../students/table";
import { extendDeadline, type LateRule } from "../time/deadline";

/** A student, or a submission that belongs to no student. */
export interface Standing {
  label: string;
  row?: StudentRow;
  isEnrolled: boolean;
  /** The grade of the student's only submission, or the one from an adjustment. It may have no total. */
  grade?: Grade | undefined;
  /** Undefined if the student has no total. */
  points: number | undefined;
  late: LateRule | undefined;
  /** The latest deadline in the student's team, or "" if that is the class's. */
  extension: string;
}

/** One student's standing in the earlier grading (`was`) and in the current one (`is`). At least one is set. */
export interface Pair {
  was?: Standing | undefined;
  is?: Standing | undefined;
}

function collectStandings(file: GradesFile): Standing[] {
  const { grades, students = [], provenance } = file;
  const gradeOf = gradeFinder(grades);
  const isEnrolled = makeEnrollmentCheck(students);
  const owners = rowsBySubmission(students);
  const late = provenance?.late;
  const resultOf = (
    grade: Grade | undefined,
    rows: readonly StudentRow[] = [],
  ): Omit<Standing, "label" | "isEnrolled"> => {
    const team = (grade && owners.get(grade.submission)) ?? rows;
    const endMs = (extension: string): number => extendDeadline(extension, late?.dueMs ?? 0);
    const [extension = ""] = team.map((each) => each.extension ?? "").sort((a, b) => endMs(b) - endMs(a));
    return { grade, points: grade && hasTotal(grade) ? sheetOf(grade).earned : undefined, late, extension };
  };
  const rowsInThisShard = students.filter((row) => !isInOtherShard(row, gradeOf(row)));
  const unowned = grades.filter((each) => !each.isAbsent && !each.isForNobody && !owners.has(each.submission));
  return [
    ...rowsInThisShard.map((row) => ({
      label: labelOfRow(row),
      row,
      isEnrolled: isEnrolled(row),
      ...resultOf(gradeOf(row), [row]),
    })),
    ...unowned.map((grade) => ({ label: grade.submission, isEnrolled: false, ...resultOf(grade) })),
  ];
}

/**
 * Returns a function that finds a student's earlier standing. It matches rows by their contents first and by key
 * second, because a merged grading takes its keys from its shards.
 */
function makeEarlierStandingFinder(
  before: readonly Standing[],
  after: readonly Standing[],
): (row: StudentRow) => Standing | undefined {
  const listed = (all: readonly Standing[]): StudentRow[] =>
    all.flatMap(({ row }) => (row?.listedBy.length ? row : []));
  const { rightOf, leftOf } = pairRows(listed(after), listed(before));
  const byRow = indexBy(before, "row");
  const unpaired = before.flatMap(({ row }) => (row && !leftOf.has(row) ? row : []));
  const byKey = indexBy(unpaired, "key");
  return (row) => {
    const earlier = rightOf.get(row) ?? byKey.get(row.key);
    return earlier && byRow.get(earlier);
  };
}

/** Returns a pair for everyone in this grading, and then one for everyone who was only in the earlier one. */
export function pairStandings(earlier: GradesFile | undefined, file: GradesFile): Pair[] {
  const after = collectStandings(file);
  const before = earlier === undefined ? [] : collectStandings(earlier);
  const earlierOf = makeEarlierStandingFinder(before, after);
  const unowned = indexBy(
    before.filter(({ row }) => !row),
    "label",
  );
  // In a grading without a table of students, a standing is a submission, so it is matched by the submission's name.
  const hadTable = before.some(({ row }) => row);
  const pairs = after.map((is) => {
    const byStudent = is.row && earlierOf(is.row);
    return { is, was: byStudent ?? (is.row && hadTable ? undefined : is.grade && unowned.get(is.grade.submission)) };
  });
  const paired = new Set(pairs.map(({ was }) => was));
  const names = new Set(submissionNamesOf(file.grades));
  // A submission that had no owner isn't gone if it still has a grade: it has been matched to students, or to nobody.
  const isClaimed = ({ row, label }: Standing): boolean => row === undefined && names.has(label);
  return [...pairs, ...before.filter((was) => !paired.has(was) && !isClaimed(was)).map((was) => ({ was }))];
}
