/** Formats grades.csv, the instructor's table of all grades (docs/instructors/grading.md#the-columns-of-gradescsv). */
import { stringify } from "csv-stringify/sync";
import { unique } from "../../base/lists";
import { problemLine } from "../../report/problems";
import { shownLine } from "../../base/text/shown";
import { sumBy } from "../../base/sum";
import { TEAM_SEPARATOR } from "../submission-names";
import {
  hasTotal,
  isGraded,
  isOneOfSeveral,
  isWithheld,
  untaken,
  whyOpen,
  type Absent,
  type Grade,
  type LabGrade,
  isLabGraded,
} from "../result";
import { STUDENT_COLUMNS, type Student } from "../student";
import { recipientsOf, splitByMember } from "../students/own-grade";
import { shortHash } from "../candidate/submission";
import { sheetOf, deductionsInWords } from "../sheet";
import { roundPoints } from "../../score/round-points";

export function statusOf(grade: Grade): "graded" | "rejected" | "grade again" | "no grade" | "open" {
  if (whyOpen(grade) !== undefined) return "open";
  if (untaken(grade).length > 0) return "no grade";
  if (!isGraded(grade)) return "grade again";
  return grade.labs.some((lab) => lab.status === "graded" || lab.isByHand) ? "graded" : "rejected";
}

/**
 * Returns the tests that didn't pass, such as `2b/backup`. A lab part that wasn't run or was rejected is listed as a
 * whole.
 */
function failedTestNames(grade: LabGrade): string[] {
  const { lab, status, tests } = grade;
  if (status === "fault" || grade.isByHand) return [];
  if (status !== "graded") return [`${lab} ${status}`];
  const lost = tests.filter(({ verdict }) => verdict !== "pass" && verdict !== "unknown");
  return lost.map(({ scenario }) => `${lab}/${scenario}`);
}

/** Returns the lab part, or those of its tests, that must be graded again. */
function unknownTestNames({ lab, status, tests }: LabGrade): string[] {
  if (status === "fault") return [lab];
  return tests.filter(({ verdict }) => verdict === "unknown").map(({ scenario }) => `${lab}/${scenario}`);
}

/** Returns the distinct reasons why lab parts or tests have no verdict, and why parts are capped. */
function reasonsIn({ labs, doubts }: Grade): string {
  const reasons = labs.flatMap(({ because, problems: [problem], tests }) => [
    ...(because === undefined ? [] : [because]),
    ...(problem === undefined ? [] : [problemLine(problem)]),
    ...tests.flatMap(({ reason }) => reason ?? []),
  ]);
  const rows = (doubts ?? []).filter(({ isSettled }) => !isSettled).map(({ text }) => text);
  return unique([...rows, ...reasons, ...labs.flatMap(deductionsInWords)])
    .map(shownLine)
    .join(" ");
}

/**
 * Returns the cells that identify the students. For a team, each cell lists the values of all members, and a section
 * once.
 */
function studentCells(students: readonly Student[] = []): string[] {
  return STUDENT_COLUMNS.map((column) => {
    const values = students.map((student) => shownLine(student[column]));
    if (column === "section") return unique(values).filter(Boolean).join(TEAM_SEPARATOR);
    return values.some(Boolean) ? values.join(TEAM_SEPARATOR) : "";
  });
}

/** Returns the days late, rounded up: "" if on time, and `late` if the number is unknown. */
function lateCell({ lateness }: Grade): string {
  return lateness === undefined ? "" : String(lateness.days ?? "late");
}

const ADJUSTMENT_COLUMNS = ["adjustment", "adjusted because"];

/** Returns the net change that the adjustments made, and their reasons. */
function adjustmentCells(grade: Grade): (string | number)[] {
  if (grade.adjustments === undefined) return ["", ""];
  const netChange = roundPoints(
    sumBy(sheetOf(grade).corrections, ({ kind, points }) => (kind === "adjustment" ? points : 0)),
  );
  return [hasTotal(grade) ? netChange : "", grade.adjustments.map(({ reason }) => shownLine(reason)).join("; ")];
}

/**
 * Returns grades.csv: a row for each submission in the given order, and for each member with a grade of her own, then
 * one for each student who submitted nothing. The output is deterministic. Cells that a spreadsheet would treat as
 * formulas are escaped.
 */
export function gradesCsv(stored: readonly Grade[], absent: readonly Absent[] = []): string {
  const grades = splitByMember(stored);
  const labs = grades[0]?.labs.map(({ lab }) => lab) ?? [];
  const anyHas = (field: keyof Grade): boolean => grades.some((grade) => grade[field] !== undefined);
  const hasStudents = absent.length > 0 || anyHas("students");
  const isLate = anyHas("lateness");
  const isAdjusted = anyHas("adjustments");
  const hasCommits = anyHas("commit");
  const rowOf = (
    submission: string,
    students: readonly Student[] | undefined,
    late: string,
    cells: readonly unknown[],
  ) => [submission, ...(hasStudents ? studentCells(students) : []), ...(isLate ? [late] : []), ...cells];
  const resultColumns = [
    "status",
    "points",
    "of",
    ...labs,
    "failed",
    "unknown",
    "reason",
    "hash",
    ...(hasCommits ? ["commit"] : []),
    ...(isAdjusted ? ADJUSTMENT_COLUMNS : []),
  ];
  const rows = grades.map((grade) => {
    const { earned, points } = sheetOf(grade);
    return rowOf(shownLine(grade.submission), recipientsOf(grade), lateCell(grade), [
      isOneOfSeveral(grade) ? "several submissions" : isWithheld(grade) ? "open" : statusOf(grade),
      hasTotal(grade) ? String(earned) : "",
      points,
      ...grade.labs.map((lab) => (isLabGraded(lab) ? String(lab.earned) : "")),
      grade.labs.flatMap(failedTestNames).join(" "),
      grade.labs.flatMap(unknownTestNames).join(" "),
      reasonsIn(grade),
      shortHash(grade.submissionHash),
      ...(hasCommits ? [grade.commit ?? ""] : []),
      ...(isAdjusted ? adjustmentCells(grade) : []),
    ]);
  });
  const absentRows = absent.map(({ open, ...student }) => {
    const cells: Partial<Record<string, string>> =
      open === undefined ? { status: "nothing handed in" } : { status: "open", reason: shownLine(open) };
    return rowOf(
      "",
      [student],
      "",
      resultColumns.map((column) => cells[column] ?? ""),
    );
  });
  const header = [
    "submission",
    ...(hasStudents ? STUDENT_COLUMNS : []),
    ...(isLate ? ["days late"] : []),
    ...resultColumns,
  ];
  return stringify([header, ...rows, ...absentRows], { escape_formulas: true });
}
