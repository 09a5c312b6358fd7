/** Fills in a platform's gradebook for an import. The table of students says whose each row is. */
import { groupBy } from "../../base/group-by";
import { counted } from "../../base/text/counted";
import { UsageError } from "../../base/usage-error";
import { currentCourse } from "../../course/course";
import { hasTotal, isOneOfSeveral, noGradeWords, type Grade } from "../result";
import type { Gradebook, GradebookEntry } from "../roster/gradebook-rows";
import { fullLabelOf, labelOf } from "../roster/match/match";
import { mayBeOne } from "../roster/match/spellings";
import { IDENTITY } from "../roster/table/columns";
import { csvText } from "../roster/table/csv";
import { inQuotes, type Row } from "../roster/table/sheet";
import { quotedList, type Column } from "../roster/table/table";
import { sheetOf } from "../sheet";
import type { OlderRecords } from "../students/convert";
import { signatureOf } from "../students/join";
import { gradeFinder, isByHand, isInOtherShard, pointsOfBoth, UNPUBLISHED } from "../students/published";
import { labelOfRow, rowsBySubmission } from "../students/table";
import type { StudentRow } from "../students/row";
import { Cells, NO_CHANGE, type CellChange } from "./gradebook-cells";
import { columnsBeside, numberIn } from "./gradebook-column";
import { partsSharing, sheetFor, singleColumn, splits, targetsIn, withoutExcusedShare } from "./gradebook-targets";

export interface GradebookOptions {
  /** The graded lab parts. */
  parts: readonly string[];
  /** The column to fill. A Canvas column can be specified by either its name or its number. */
  gradebookColumn?: string | undefined;
  /** Whether the grades are scaled to the column's maximum. By default, the course's `defaults` decide. */
  isScaled?: boolean | undefined;
  /** True if there is a late penalty. */
  chargesLateness?: boolean | undefined;
}

export interface FilledGradebook {
  /** The file to import. It has only the rows with a new or an emptied cell. */
  csv: string;
  /**
   * The same with all rows, and with all that identifies a student. A later command can fill it in again. It keeps
   * withdrawn points, because the platform has them until an export shows otherwise.
   */
  whole: string;
  /** Sentences for the instructor, such as who was left out, and which cells were replaced. */
  notes: string[];
  /** A sentence for each cell that differs from the one written last. */
  changes: string[];
  /** The headers of the columns that were filled in. */
  columns: string[];
  /** The number of students who got points. */
  filled: number;
  /** The number of students in the export. */
  listed: number;
  isForMoodle: boolean;
  /** Whether a student is left out because the export contradicts the folder. */
  hasOpenCells: boolean;
  /** The table, with what is now published. */
  students: StudentRow[];
}

interface GradedClass {
  grades: readonly Grade[];
  students: readonly StudentRow[];
}

/** A student, and what happens to each of her cells. */
interface Decision {
  student: StudentRow;
  entry: GradebookEntry;
  /** Tells her from her namesakes. */
  label: string;
  /** Absent if none counts for her. */
  grade: Grade | undefined;
  changes: (CellChange & { row: Row; column: Column })[];
}

const GRADE_AGAIN =
  "To apply a new time, extension or team, download any new submissions, and add the class folder to the command.";

/** @throws TableError */
export function cellsIn(book: Gradebook, options: GradebookOptions): Cells[] {
  const { parts, gradebookColumn, isScaled = currentCourse().routesAgree } = options;
  return targetsIn(book, parts, gradebookColumn).map((target) => new Cells(book, target, isScaled));
}

/** Checks that a gradebook can be filled in. @returns which columns are used and which ignored @throws TableError */
export function summaryOf(book: Gradebook, options: GradebookOptions, times: readonly Column[] = []): string[] {
  const { table, student } = book;
  const identity = [...IDENTITY, "team" as const, "submission" as const].flatMap((each) => table.columnsOf(each));
  const filled = cellsIn(book, options).flatMap(({ target, worksheet }) => [
    target.column,
    ...(worksheet?.columns ?? []),
  ]);
  return table.summary([...(student ? [student] : []), ...identity, ...filled, ...times, ...table.columnsOf("most")]);
}

/** @throws TableError, UsageError */
export function fillGradebook(book: Gradebook, graded: GradedClass, options: GradebookOptions): FilledGradebook {
  const all = cellsIn(book, options);
  const decisions = decisionsFor(book, all, graded, options);
  for (const decision of decisions) {
    checkParts(decision, all);
    checkSum(decision, all);
  }
  const written = decisions.filter(({ changes }) => changes.some(({ texts }) => texts.size > 0));
  const published = new Map(written.map((each) => [each.student, withCells(each)]));
  const closed = new Map(decisions.map(({ student, entry }) => [student, closedColumnsOf(entry, all)]));
  const filled = written.filter(({ grade }) => grade !== undefined);
  const [first] = graded.grades;
  return {
    csv: csvWith(book, columnsToWrite(book, all, { isForImport: true }), written, written),
    whole: csvWith(book, columnsToWrite(book, all, { isForImport: false }), filled, decisions),
    notes: [
      ...all.flatMap(({ points, target }) => (first ? points.notesFor(sheetFor(first, target.parts).sheet) : [])),
      ...new Set(decisions.flatMap(({ changes }) => changes.flatMap(({ notes }) => notes))),
      ...written.flatMap((each) => [...teamNotes(each), ...adjustmentNotes(each, all), ...reopenedNotes(each)]),
      ...outdatedNotes(written.filter(({ entry }) => entry.rows.some((row) => all[0].worksheet?.seemsOutdated(row)))),
      ...(decisions.some(({ student }) => student.outdated) ? [GRADE_AGAIN] : []),
      ...strayNotes(graded),
      ...all.flatMap(({ target }) => target.notes),
    ],
    changes: [...published].flatMap(([was, is]) => changesOf(was, is, all.length)),
    columns: all.map(({ target }) => target.column.name),
    filled: filled.length,
    listed: decisions.length,
    hasOpenCells: decisions.some(({ student, changes }) => isOutdated(student) || changes.some(({ isOpen }) => isOpen)),
    isForMoodle: all[0].worksheet !== undefined,
    students: graded.students.map((row) => ({ ...(published.get(row) ?? row), closedColumns: closed.get(row) })),
  };
}

function decisionsFor(
  { entries }: Gradebook,
  all: readonly Cells[],
  { grades, students }: GradedClass,
  options: GradebookOptions,
): Decision[] {
  const listed = students.filter(({ listedBy }) => listedBy.includes("gradebook"));
  const rows = new Map(listed.map((row) => [signatureOf(row.gradebook!), row]));
  const hasRoster = students.some(({ listedBy }) => listedBy.includes("roster"));
  const gradeOf = gradeFinder(grades);
  const namesakes = groupBy(entries, ({ person }) => person.name);
  return entries.map((entry) => {
    const student = rows.get(signatureOf(entry.person))!;
    const found = gradeOf(student);
    const why = whyNoGrade(student, found) ?? (hasRoster ? whyOffRoster(student, found!, options) : undefined);
    const grade = why === undefined ? withoutExcusedShare(found!, excusedParts(entry, all)) : undefined;
    const label = namesakes.get(entry.person.name)!.length > 1 ? fullLabelOf(entry.person) : labelOf(entry.person);
    const changeOf = (cells: Cells, row: Row): CellChange => {
      if (isInOtherShard(student, found)) return NO_CHANGE;
      if (grade !== undefined) return cells.filled(label, row, grade);
      if (!cells.isWithdrawn(row, student)) return cells.left(label, row, why!);
      const name = fullLabelOf(entry.person);
      if (hasRoster && !student.listedBy.includes("roster")) return cells.contested(name, row);
      return wasEmptied(student) && cells.isEmpty(row) ? cells.emptiedBefore(name) : cells.emptied(name, row);
    };
    const changes = entry.rows.flatMap((row) =>
      all.map((cells) => ({ ...changeOf(cells, row), row, column: cells.target.column })),
    );
    const isInFile = changes.some(({ texts }) => texts.size > 0);
    const told = changes.map((each) => ({ ...each, notes: (isInFile && each.notesInFile) || each.notes }));
    return { student, entry, label, grade, changes: told };
  });
}

function isOutdated({ outdated, submissions }: StudentRow): boolean {
  return outdated !== undefined && submissions.length > 0;
}

function closedColumnsOf({ rows }: GradebookEntry, all: readonly Cells[]): string[] | undefined {
  const closed = all.filter((cells) => cells.isClosed(rows[0]));
  return closed.length === 0 ? undefined : closed.map(({ target }) => target.column.name);
}

function excusedParts({ rows }: GradebookEntry, all: readonly Cells[]): string[] {
  return all.filter((cells) => cells.whyExcused(rows[0]) !== undefined).flatMap(({ target }) => target.parts);
}

/** Returns why no grade counts for a student, as a clause that follows the name, or undefined if one does. */
function whyNoGrade({ submissions, isWaiting, outdated }: StudentRow, grade: Grade | undefined): string | undefined {
  if (outdated !== undefined) return outdated;
  const count = submissions.length === 2 ? "two" : submissions.length;
  if (submissions.length > 1) return `has ${count} submissions, ${quotedList(submissions.map(({ name }) => name))}`;
  if (isWaiting) return "may have made a submission that you haven't matched";
  if (grade === undefined) return "has no submission";
  if (isOneOfSeveral(grade)) return "shares a submission with a student who has several";
  return sheetOf(grade).certainty === "final" ? undefined : `has ${noGradeWords(grade)}`;
}

/** Like {@link whyNoGrade}, for a student whom the roster may lack. Another TA may grade her. */
function whyOffRoster(
  { listedBy, submissions }: StudentRow,
  { times, lateness }: Grade,
  { chargesLateness }: GradebookOptions,
): string | undefined {
  if (listedBy.includes("roster")) return undefined;
  if (chargesLateness && (times ?? lateness?.days) === undefined) return "isn't on the roster and may have been late";
  return submissions.at(0)?.matchedBy === "match" ? undefined : "isn't on the roster";
}

function wasEmptied({ published = UNPUBLISHED }: StudentRow): boolean {
  const texts = Object.values(published.cells);
  return texts.length > 0 && texts.every((text) => text === "");
}

/** @throws UsageError if an adjustment's share of a column has changed with the graded lab parts */
function checkParts({ entry, grade }: Decision, all: readonly Cells[]): void {
  for (const { points, lab, madeForParts } of grade?.adjustments ?? []) {
    if (points === 0 || lab !== undefined || madeForParts === undefined) continue;
    const parts = [...madeForParts, ...grade!.labs.map((each) => each.lab)];
    if (all.some(({ target }) => splits(target, parts)))
      throw new UsageError(
        `An adjustment of ${fullLabelOf(entry.person)} was made when this folder had other lab parts. In adjustments.csv, name its part in a column "lab", or give it a new reason to share it among the graded parts.`,
      );
  }
}

/** @throws UsageError if the columns would add up to another total than the student's page has */
function checkSum({ entry, grade }: Decision, all: readonly Cells[]): void {
  if (grade?.adjustments === undefined) return;
  const filled = all.map(({ target }) => target.parts);
  const rest = grade.labs.map(({ lab }) => lab).filter((lab) => !filled.flat().includes(lab));
  const shares = [...filled, rest].filter((parts) => grade.labs.some(({ lab }) => parts.includes(lab)));
  const sum = shares.reduce((total, parts) => total + sheetFor(grade, parts).sheet.earned, 0);
  if (shares.length > 1 && Math.abs(sum - sheetOf(grade).earned) > ROUNDING_POINTS * shares.length)
    throw new UsageError(
      `The adjustments of ${fullLabelOf(entry.person)} take more points from a lab part than it earned, so the gradebook wouldn't add up to the total. In adjustments.csv, use the column "lab" to take them from a part that has enough.`,
    );
}

const ROUNDING_POINTS = 0.02;

function withCells({ student, grade, changes }: Decision): StudentRow {
  const was = student.published ?? UNPUBLISHED;
  const written = changes.filter(({ texts }) => texts.size > 0);
  const cells = Object.fromEntries(written.map(({ column, texts }) => [column.name, texts.get(column.index)!]));
  const state = grade && isByHand(grade) ? ("by hand" as const) : ("tested" as const);
  const added = written.flatMap(({ value }) => (value === undefined ? [] : [{ value, state }]));
  return { ...student, published: { ...was, cells, points: pointsOfBoth(added, was.points) } };
}

function changesOf(was: StudentRow, is: StudentRow, columns: number): string[] {
  const before = new Map(Object.entries(was.published?.cells ?? {}));
  const cells = Object.entries(is.published!.cells);
  return cells.flatMap(([column, text]) => {
    const old = before.get(column) ?? (columns === 1 && before.size === 1 ? [...before.values()][0] : "");
    // A platform exports 30 as 30.00.
    if (old === text || numberIn(old) === numberIn(text)) return [];
    const place = columns > 1 ? ` in ${inQuotes(column)}` : "";
    return `The cell of ${labelOfRow(is)}${place} was ${old || "empty"}, and is now ${text || "empty"}.`;
  });
}

/** Canvas names a team's files after the team and one member, so only that member can be matched. */
function teamNotes({ entry: { person }, label, grade }: Decision): string[] {
  const suffix = `_${person.canvasId}`;
  if (person.canvasId === "" || !grade?.submission.endsWith(suffix) || (grade.students?.length ?? 0) > 1) return [];
  if (mayBeOne(person.name, grade.submission.slice(0, -suffix.length))) return [];
  return [`Only ${label} gets the grade for ${grade.submission}. For a team, use a --roster with a "team" column.`];
}

function adjustmentNotes({ label, grade }: Decision, all: readonly Cells[]): string[] {
  if (!grade?.adjustments?.some((each) => partsSharing(each, grade).length > 1)) return [];
  if (all[0].target.parts.length >= grade.labs.length) return [];
  return [
    `The lab parts share the adjustment of ${label}, in proportion to their maximum points. To add points to one part, name it in a column "lab" of adjustments.csv.`,
  ];
}

/** Nothing says which of two exports is newer. */
function reopenedNotes({ label, student: { closedColumns = [] }, changes }: Decision): string[] {
  return changes
    .filter(({ column, value }) => value !== undefined && closedColumns.includes(column.name))
    .map(
      ({ column }) =>
        `The cell of ${label} in ${inQuotes(column.name)} was excused or closed in the last export, and now gets a grade. Check that this export is the newer one.`,
    );
}

function outdatedNotes(decisions: readonly Decision[]): string[] {
  if (decisions.length === 0) return [];
  const names = quotedList(decisions.map(({ label }) => label));
  return [
    `Moodle will skip ${names}, because it can't read the translated date of their last grade. When you upload the file, allow it to update records that were modified more recently.`,
  ];
}

/** Returns a sentence for each grade that reaches no cell, because the gradebook lacks its student. */
function strayNotes({ grades, students }: GradedClass): string[] {
  const owners = rowsBySubmission(students);
  const gradeOf = gradeFinder(grades);
  const strays = grades.filter((grade) => !grade.isAbsent && hasTotal(grade) && !owners.has(grade.submission));
  const missing = students.filter((row) => !row.listedBy.includes("gradebook") && gradeOf(row) !== undefined);
  const advice = "If a row is theirs, add --match SUBMISSION=LOGIN with its login, or put that login on the roster.";
  return [
    ...strays.map(({ submission }) => `The submission ${submission} matches no student in the gradebook.`),
    ...(missing.length === 0
      ? []
      : [
          `${counted(missing.length, "student has", "students have")} no row: ${quotedList(missing.map(labelOfRow))}. ${advice}`,
        ]),
  ];
}

function columnsToWrite(book: Gradebook, all: readonly Cells[], purpose: { isForImport: boolean }): readonly Column[] {
  const { table, student } = book;
  const [{ target, worksheet }] = all;
  // Moodle's worksheet and GitHub Classroom's export have only one assignment.
  const isWorksheet = worksheet !== undefined && worksheet.columns.length > 0;
  if (isWorksheet || (target.column.meaning === "grade" && table.columnsOf("most").length === 1)) return table.columns;
  const filled = all.map((cells) => cells.target.column);
  const kept = new Set([...filled, ...columnsBeside(table, target.column, student, purpose)]);
  return table.columns.filter((each) => kept.has(each));
}

/** Writes the header, Canvas's rows about the assignments, and these students. No platform imports a title row. */
function csvWith(
  { table, entries }: Gradebook,
  columns: readonly Column[],
  written: readonly Decision[],
  listed: readonly Decision[],
): string {
  const texts = new Map<Row, Map<number, string>>();
  for (const { row, texts: own } of written.flatMap(({ changes }) => changes))
    texts.set(row, new Map([...(texts.get(row) ?? []), ...own]));
  const handles = [...table.columnsOf("id"), ...table.columnsOf("login")];
  const ofStudents = new Set(entries.flatMap(({ rows }) => rows));
  const kept = new Set(listed.flatMap(({ entry }) => entry.rows));
  const isKept = (row: Row): boolean =>
    ofStudents.has(row) ? kept.has(row) : handles.every((column) => table.peek(row, column) === "");
  const cellsOf = (row: Row) =>
    columns.map(({ index }) => {
      const { text, quoted } = row.cells.at(index) ?? { text: "", quoted: false };
      return { text: texts.get(row)?.get(index) ?? text, quoted };
    });
  return csvText([table.header, ...table.rows.filter(isKept)].map(cellsOf), table.sheet.layout);
}

/** Returns each student's cell in a gradebook that an older version filled in. @throws TableError */
export function lastCellsIn({ table, entries }: Gradebook, wanted: string | undefined): OlderRecords["written"] {
  const column = singleColumn(table, wanted);
  return new Map(
    entries.map((entry) => {
      const text = column === undefined ? "" : table.peek(entry.rows[0], column);
      return [entry, { column: column?.name ?? "", text, value: numberIn(text) }];
    }),
  );
}
