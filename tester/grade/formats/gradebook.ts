/**
 * Fills the grades into a gradebook that was exported from a course platform, so that the instructor can import it
 * again. The grading's table of students says which student each row belongs to.
 *
 * Rows without a final grade are left out, because an import may take an empty cell for a change. A bonus above the
 * maximum is listed instead of being cut off, which would give the student another grade there than in the other
 * outputs.
 */
import { indexBy } from "../../base/index-by";
import { counted } from "../../base/text/counted";
import { listUnder } from "../listener";
import { hasTotal, type Grade } from "../result";
import type { Gradebook, GradebookEntry } from "../roster/gradebook-rows";
import type { Platform } from "../platforms/platform";
import { mayBeSamePerson } from "../roster/spellings";
import { PERSONAL } from "../roster/table/person";
import { formatCsv } from "../roster/table/csv";
import { inQuotes, type Row } from "../roster/table/sheet";
import { quotedList, type Column } from "../roster/table/table";
import { signatureOf } from "../students/join/join";
import { gradeFinder, isByHand, isInOtherShard, mergePublishedPoints, UNPUBLISHED } from "../students/published";
import { makeEnrollmentCheck, labelOfRow, rowsBySubmission } from "../students/table";
import type { StudentRow } from "../students/row";
import { ColumnCells, NO_CHANGE, type CellChange } from "./gradebook-cells";
import { columnsBeside } from "./gradebook-column";
import { sheetForParts, chooseTargetColumns, withoutExcusedShare } from "./gradebook-targets";

export interface GradebookOptions {
  /** The graded lab parts. */
  parts: readonly string[];
  /** The column to fill. `Raft (41)` can be specified by either its name or its number. */
  gradebookColumn?: string | undefined;
  /** Whether the grades are scaled to the column's maximum. The default is true. */
  isScaled?: boolean | undefined;
  /** True if there is a late penalty. */
  chargesLateness?: boolean | undefined;
}

export interface FilledGradebook {
  /** The file to import. It has only the rows with a new or an emptied cell. */
  csv: string;
  /**
   * The file with all rows, and with all columns that identify a student. A later command can fill it in again. It
   * keeps withdrawn points, because the platform has them until an export shows otherwise.
   */
  whole: string;
  /** Sentences about the whole file. */
  notes: string[];
  /** The notes that say how the grades are scaled. */
  scales: string[];
  /** The notes on the students' cells, by their keys. */
  remarks: Map<string, Remark[]>;
  /** The headers of the columns that were filled in. */
  columns: string[];
  /** The number of students who got points. */
  filled: number;
  /** The number of students in the export. */
  listed: number;
  /** The maximum of the column, if a single one gets the whole total. */
  maximum: number | undefined;
  platform: Platform | undefined;
  /** The table of students, updated with the cells that this file publishes. */
  students: StudentRow[];
}

export interface Remark {
  text: string;
  /** Whether it is shown even if nothing about the student has changed. */
  isUrgent: boolean;
}

interface GradedClass {
  grades: readonly Grade[];
  students: readonly StudentRow[];
}

/** A student, and what happens to each of her cells. */
interface Decision {
  student: StudentRow;
  entry: GradebookEntry;
  /** Absent if no grade counts for the student. */
  grade: Grade | undefined;
  changes: (CellChange & { row: Row; column: Column })[];
}

/** @throws TableError */
function openTargetColumns(book: Gradebook, options: GradebookOptions): ColumnCells[] {
  const { parts, gradebookColumn, isScaled = true } = options;
  return chooseTargetColumns(book, parts, gradebookColumn).map((target) => new ColumnCells(book, target, isScaled));
}

/** Checks that a gradebook can be filled in. @returns which columns are used and which ignored @throws TableError */
export function checkAndSummarizeGradebook(
  book: Gradebook,
  options: GradebookOptions,
  times: readonly Column[] = [],
): string[] {
  const { table, student } = book;
  const identity = [...PERSONAL, "status" as const].flatMap((each) => table.columnsOf(each));
  const filled = openTargetColumns(book, options).flatMap(({ target, gradeColumn }) => [
    target.column,
    ...(gradeColumn.uses ?? []),
  ]);
  return table.summary([...(student ? [student] : []), ...identity, ...filled, ...times, ...table.columnsOf("most")]);
}

/** @throws TableError */
export function fillGradebook(book: Gradebook, graded: GradedClass, options: GradebookOptions): FilledGradebook {
  const targetColumns = openTargetColumns(book, options);
  const decisions = decideCells(book, targetColumns, graded, options);
  const written = decisions.filter(({ changes }) => changes.some(({ text }) => text !== undefined));
  const published = new Map(written.map((each) => [each.student, withPublishedCells(each)]));
  const closed = new Map(decisions.map(({ student, entry }) => [student, closedColumnsOf(entry, targetColumns)]));
  const filled = written.filter(({ grade }) => grade !== undefined);
  const [first] = graded.grades;
  const scales = targetColumns.flatMap(({ points, target }) =>
    first ? points.describeScaling(sheetForParts(first, target.parts)) : [],
  );
  return {
    scales,
    csv: formatGradebookCsv(book, columnsToWrite(book, targetColumns, { isForImport: true }), written, written),
    whole: formatGradebookCsv(book, columnsToWrite(book, targetColumns, { isForImport: false }), filled, decisions),
    notes: [
      ...scales,

      ...describeUnplacedGrades(graded),
      ...targetColumns.flatMap(({ target }) => target.notes),
    ],
    remarks: new Map(decisions.map((each) => [each.student.key, remarksOn(each, targetColumns)])),
    columns: targetColumns.map(({ target }) => target.column.name),
    filled: filled.length,
    listed: decisions.length,
    maximum:
      targetColumns[0].target.parts.length === options.parts.length ? targetColumns[0].points.commonMaximum : undefined,
    platform: targetColumns[0].gradeColumn.platform,
    students: graded.students.map((row) => ({ ...(published.get(row) ?? row), closedColumns: closed.get(row) })),
  };
}

/**
 * Decides what to write into each student's cells: her points if she has a total that counts, an empty text if points
 * that were published earlier have been withdrawn, and otherwise nothing.
 */
function decideCells(
  { entries }: Gradebook,
  targetColumns: readonly ColumnCells[],
  { grades, students }: GradedClass,
  options: GradebookOptions,
): Decision[] {
  const listed = students.filter(({ listedBy }) => listedBy.includes("gradebook"));
  const rows = new Map(listed.map((row) => [signatureOf(row.gradebook!), row]));
  const isEnrolled = makeEnrollmentCheck(students);
  const gradeOf = gradeFinder(grades);
  return entries.map((entry) => {
    const student = rows.get(signatureOf(entry.person))!;
    const ownGrade = gradeOf(student);
    const shouldGetPoints =
      ownGrade && hasTotal(ownGrade) && (isEnrolled(student) || isGradedOffRoster(student, ownGrade, options));
    const grade = shouldGetPoints ? withoutExcusedShare(ownGrade, excusedParts(entry, targetColumns)) : undefined;
    const decideCell = (cells: ColumnCells, row: Row): CellChange => {
      if (isInOtherShard(student, ownGrade)) return NO_CHANGE;
      if (grade !== undefined) return cells.filled(row, grade, student);
      // She has no grade, and no earlier points need erasing. The cell stays, with at most a note.
      if (!cells.isWithdrawn(row, student))
        return isEnrolled(student) ? cells.leaveCell(row) : ownGrade ? OFF_ROSTER : NO_CHANGE;
      // Her earlier points were withdrawn. Empty the cell, unless that has already been done or she isn't on the
      // roster. In those cases, only remind the instructor.
      const isAlreadyErased = wasEmptied(student) && cells.isEmpty(row);
      return isAlreadyErased || !isEnrolled(student) ? cells.withdrawn(row) : cells.clearCell();
    };
    const changes = entry.rows.flatMap((row) =>
      targetColumns.map((cells) => ({ ...decideCell(cells, row), row, column: cells.target.column })),
    );
    return { student, entry, grade, changes };
  });
}

const OFF_ROSTER: CellChange = { note: "left out: not on the roster" };

/**
 * Whether a student outside the roster gets a cell. Another TA may be the one who grades her, so this requires an
 * explicit --match and, if there is a late penalty, a known submission time.
 */
function isGradedOffRoster(
  { submissions }: StudentRow,
  { times, lateness }: Grade,
  options: GradebookOptions,
): boolean {
  const isTimed = !options.chargesLateness || (times ?? lateness?.days) !== undefined;
  return isTimed && submissions.at(0)?.matchedBy === "match";
}

function remarksOn(decision: Decision, targetColumns: readonly ColumnCells[]): Remark[] {
  const remarks = decision.changes.flatMap(({ note, isUrgent = false, column }) => {
    const place = targetColumns.length > 1 ? `, ${inQuotes(column.name)}` : "";
    return note === undefined ? [] : { text: `gradebook${place}: ${note}`, isUrgent };
  });
  return [...indexBy(remarks, "text").values(), ...(hasTeamUpload(decision) ? [LONE_MEMBER] : [])];
}

const LONE_MEMBER: Remark = {
  text: 'the files may be a team\'s, whose other members need a "team" column in the roster',
  isUrgent: false,
};

/** If a team's files are named after the team and one user's number, only that member can be matched. */
function hasTeamUpload({ entry: { person }, grade }: Decision): boolean {
  const suffix = `_${person.canvasId}`;
  if (person.canvasId === "" || !grade?.submission.endsWith(suffix) || (grade.students?.length ?? 0) > 1) return false;
  return !mayBeSamePerson(person.name, grade.submission.slice(0, -suffix.length));
}

function closedColumnsOf({ rows }: GradebookEntry, targetColumns: readonly ColumnCells[]): string[] | undefined {
  const closed = targetColumns.filter((cells) => cells.isClosed(rows[0]));
  return closed.length === 0 ? undefined : closed.map(({ target }) => target.column.name);
}

function excusedParts({ rows }: GradebookEntry, targetColumns: readonly ColumnCells[]): string[] {
  return targetColumns.filter((cells) => cells.whyExcused(rows[0]) !== undefined).flatMap(({ target }) => target.parts);
}

function wasEmptied({ published = UNPUBLISHED }: StudentRow): boolean {
  const texts = Object.values(published.cells);
  return texts.length > 0 && texts.every((text) => text === "");
}

function withPublishedCells({ student, grade, changes }: Decision): StudentRow {
  const was = student.published ?? UNPUBLISHED;
  const written = changes.filter(({ text }) => text !== undefined);
  const cells = Object.fromEntries(written.map(({ column, text }) => [column.name, text!]));
  const state = grade && isByHand(grade) ? ("by hand" as const) : ("tested" as const);
  const added = written.flatMap(({ value }) => (value === undefined ? [] : [{ value, state }]));
  return { ...student, published: { ...was, cells, points: mergePublishedPoints(added, was.points) } };
}

/** Returns sentences about the grades that reach no cell, because the gradebook lacks their students. */
function describeUnplacedGrades({ grades, students }: GradedClass): string[] {
  const owners = rowsBySubmission(students);
  const gradeOf = gradeFinder(grades);
  const unownedGrades = grades.filter(
    (grade) => !grade.isAbsent && !grade.isForNobody && hasTotal(grade) && !owners.has(grade.submission),
  );
  const isEnrolled = makeEnrollmentCheck(students);
  const missing = students.filter(
    (row) => isEnrolled(row) && !row.listedBy.includes("gradebook") && gradeOf(row) !== undefined,
  );
  const advice = "If a row is theirs, add --match SUBMISSION=LOGIN with its login, or put that login on the roster.";
  return [
    ...listUnder(
      "These submissions match no student in the gradebook",
      quotedList(unownedGrades.map((each) => each.submission)),
    ),
    ...(missing.length === 0
      ? []
      : [
          `${counted(missing.length, "student has", "students have")} no row: ${quotedList(missing.map(labelOfRow))}. ${advice}`,
        ]),
  ];
}

function columnsToWrite(
  book: Gradebook,
  targetColumns: readonly ColumnCells[],
  purpose: { isForImport: boolean },
): readonly Column[] {
  const { table, student } = book;
  const [{ target, gradeColumn }] = targetColumns;
  // A plain table with one grade and its maximum has no other assignment.
  if (gradeColumn.platform === undefined && target.column.meaning === "grade" && table.columnsOf("most").length === 1)
    return table.columns;
  const filled = targetColumns.map((cells) => cells.target.column);
  const neededColumns = new Set([...filled, ...columnsBeside(table, gradeColumn, student, purpose)]);
  return table.columns.filter((each) => neededColumns.has(each));
}

/**
 * Returns the CSV text: the header, any rows that belong to no student (such as the maximum points), and the students'
 * rows. A title row above the header is left out, because no platform imports one.
 *
 * @param written the students whose new cell texts are applied
 * @param listed the students whose rows are included
 */
function formatGradebookCsv(
  { table, entries }: Gradebook,
  columns: readonly Column[],
  written: readonly Decision[],
  listed: readonly Decision[],
): string {
  const texts = new Map<Row, Map<number, string>>();
  for (const { row, column, text } of written.flatMap(({ changes }) => changes))
    if (text !== undefined) texts.set(row, (texts.get(row) ?? new Map<number, string>()).set(column.index, text));
  const identityColumns = [...table.columnsOf("id"), ...table.columnsOf("login")];
  const studentRows = new Set(entries.flatMap(({ rows }) => rows));
  const listedRows = new Set(listed.flatMap(({ entry }) => entry.rows));
  const isIncluded = (row: Row): boolean =>
    studentRows.has(row) ? listedRows.has(row) : identityColumns.every((column) => table.peek(row, column) === "");
  const cellsOf = (row: Row) =>
    columns.map(({ index }) => {
      const { text, quoted } = row.cells.at(index) ?? { text: "", quoted: false };
      return { text: texts.get(row)?.get(index) ?? text, quoted };
    });
  const { layout } = table.sheet;
  // Platforms expect commas instead of tabs in a file whose name ends in .csv.
  const separator = layout.separator === "\t" ? "," : layout.separator;
  return formatCsv([table.header, ...table.rows.filter(isIncluded)].map(cellsOf), { ...layout, separator });
}
