/** Fills in one column of a gradebook that a platform exported, so that it can be imported again. */
import type { Grade } from "../result";
import { fullLabelOf } from "../roster/match/match";
import { IDENTITY } from "../roster/table/columns";
import { csvText } from "../roster/table/csv";
import { inQuotes, type Row } from "../roster/table/sheet";
import { listOf, type Column, type TableSource, type Table } from "../roster/table/table";
import { sheetLines, sheetOf } from "../sheet";
import { columnsBeside, columnToFill, ColumnPoints } from "./gradebook-column";
import { withSheet, Worksheet } from "./gradebook-moodle";
import {
  assign,
  openGradebook,
  servesAsRoster,
  teamNotes,
  whyNoGrade,
  type GradebookEntry,
} from "./gradebook-students";
import { LabNames } from "../roster/table/lab-columns";
import { currentCourse } from "../../course/course";
import { labNames } from "../../course/registry";
import { labsIn } from "../../course/choose-tests";
import { updatedPlacements, withdrawnPoints, type Placement, type PlacementOptions } from "./gradebook-placements";
import { counted } from "../../base/text/counted";

export { studentsIn } from "./gradebook-students";

export interface GradebookOptions extends PlacementOptions {
  /** The column to fill. A Canvas column can be specified by either its name or its number. */
  gradebookColumn?: string | undefined;
  /** Whether the grades are scaled to the column's maximum. By default, the course's `defaults` decide. */
  isScaled?: boolean | undefined;
}

export interface FilledGradebook {
  csv: string;
  /** Messages that report which parts of the file were used and which were ignored. */
  summary: string[];
  /** Sentences for the instructor, such as who wasn't found, and which cells were replaced or left unchanged. */
  notes: string[];
  guesses: string[];
  /** The number of grades written. A team's grade counts once. */
  filled: number;
  isForMoodle: boolean;
  placements: Placement[];
}

/** The column to fill, and what the gradebook says about it. */
interface TargetColumn {
  table: Table;
  column: Column;
  points: ColumnPoints;
  worksheet: Worksheet | undefined;
  isPartial: boolean;
}

interface FilledRow {
  entry: GradebookEntry;
  row: Row;
  /** The new texts, by the index of their column. Empty if the row is unchanged. */
  texts: ReadonlyMap<number, string>;
  notes: string[];
}

/**
 * Fills in the assignment's column and Moodle's feedback, and drops the other assignments. It also drops any title
 * rows above the header, because no platform imports them.
 *
 * @throws TableError
 */
export function fillGradebook(
  exported: TableSource,
  grades: readonly Grade[],
  options: GradebookOptions = {},
): FilledGradebook {
  const { gradebookColumn, isPartial = false, isScaled = currentCourse().routesAgree } = options;
  const { table, student, entries } = openGradebook(exported, options);
  const column = columnToFill(table, gradebookColumn, student);
  const worksheet = Worksheet.in(table, column, student);
  const points = new ColumnPoints(table, column, worksheet?.maximum ?? table.columnsOf("most").at(0), isScaled);
  const target = { table, column, points, worksheet, isPartial };
  const { strays, guesses } = assign(grades, entries, options);
  const placements = updatedPlacements(grades, entries, points, options);
  const fill = (entry: GradebookEntry, row: Row) => {
    const lost = whyNoGrade(entry) === undefined ? [] : withdrawnPoints(entry, placements);
    const isNewlyLost = lost.length > withdrawnPoints(entry, options.placements).length;
    // Any other value was entered on the platform, and stays.
    const isLost = lost.includes(points.earlierAt(row)) || (isNewlyLost && table.peek(row, column) === "");
    return isLost ? emptiedRow(entry, row, target) : filledRow(entry, row, target);
  };
  const rows = entries.flatMap((entry) => entry.rows.map((row) => ({ entry, row, ...fill(entry, row) })));
  const written = rows.filter(({ texts }) => texts.size > 0);
  const identity = student
    ? [student]
    : [...IDENTITY, "team" as const, "submission" as const].flatMap((each) => table.columnsOf(each));
  return {
    csv: csvWith(table, columnsToWrite(target, student, servesAsRoster(entries, options)), written),
    summary: table.summary([...identity, column, ...table.columnsOf("most"), ...(worksheet?.columns ?? [])]),
    notes: [
      ...grades.slice(0, 1).flatMap((grade) => points.notesFor(sheetOf(grade))),
      ...rows.flatMap(({ notes }) => notes),
      ...outdatedNotes(written.filter(({ row }) => worksheet?.seemsOutdated(row)).map(({ entry }) => entry)),
      ...strays.map(({ submission }) => `The submission ${submission} matches no student in the gradebook.`),
      ...grades.slice(0, 1).flatMap((grade) => otherLabNotes(column, grade)),
    ],
    guesses,
    placements,
    isForMoodle: worksheet !== undefined,
    filled: new Set(written.filter(({ entry }) => !whyNoGrade(entry)).map(({ entry }) => entry.grades[0])).size,
  };
}

interface StudentCell {
  label: string;
  text: string;
}

/** Returns the name of the assignment's column, and its cells by each student's key. @throws TableError */
export function cellsIn(
  source: TableSource,
  options: GradebookOptions,
): { name: string; cells: Map<string, StudentCell> } {
  const { table, student, entries } = openGradebook(source, options);
  const column = columnToFill(table, options.gradebookColumn, student);
  const cells = new Map(
    entries.map((entry) => [entry.key, { label: fullLabelOf(entry), text: table.peek(entry.rows[0], column) }]),
  );
  return { name: column.name, cells };
}

function emptiedRow(entry: GradebookEntry, row: Row, target: TargetColumn): Pick<FilledRow, "texts" | "notes"> {
  const { column, worksheet } = target;
  const texts = new Map([[column.index, ""]]);
  const feedback = worksheet?.feedback?.index;
  if (feedback !== undefined) texts.set(feedback, withSheet(row.cells.at(feedback)?.text ?? "", []));
  const note = `${fullLabelOf(entry)} no longer has a grade, so the cell is now empty. If you imported the old one, remove it on the platform. To give this student points, such as those that it replaced, use adjustments.csv.`;
  return { texts, notes: [note] };
}

/** Warns about a column that names only other lab parts. It is no error, because a course may number its labs anew. */
function otherLabNotes(column: Column, { labs }: Grade): string[] {
  const graded = labsIn(labs);
  const names = new LabNames({ graded, all: labNames() });
  if (!names.isSpecial(column) || names.isForGraded(column)) return [];
  return [
    `These grades are for Lab ${graded.join(", ").toUpperCase()}. Check that ${inQuotes(column.name)} is the right column before you import them.`,
  ];
}

function filledRow(entry: GradebookEntry, row: Row, target: TargetColumn): Pick<FilledRow, "texts" | "notes"> {
  const { column, points, worksheet } = target;
  const { label, grades } = entry;
  const left = whyLeft(entry, row, target);
  if (left !== undefined) {
    const kept = points.earlierAt(row);
    return { texts: new Map(), notes: [kept > 0 ? `${left} It still has ${counted(kept, "point")}.` : left] };
  }
  const sheet = sheetOf(grades[0]);
  const value = points.valueAt(row, sheet);
  const maximum = points.maximumAt(row) ?? sheet.points;
  const texts = new Map([[column.index, points.formatPoints(value)]]);
  // Moodle would still import the feedback, which would then contradict the grade.
  if (worksheet?.maximum !== undefined && value > maximum) {
    const note = `Moodle will skip ${label}, because ${value} is above the maximum of ${maximum}. Lower the total in adjustments.csv, or enter the grade by hand.`;
    return { texts, notes: [note] };
  }
  if (worksheet?.feedback !== undefined) {
    const { index } = worksheet.feedback;
    const scaled = value === sheet.earned ? [] : [`In this gradebook: ${value} of ${maximum} points`];
    texts.set(index, withSheet(row.cells.at(index)?.text ?? "", [...sheetLines(grades[0], sheet), ...scaled]));
  }
  return { texts, notes: [...changeNotes(label, row, value, target), ...teamNotes(entry)] };
}

/** Returns a sentence if a new value replaces an earlier grade, or if it may fail to. */
function changeNotes(label: string, row: Row, value: number, target: TargetColumn): string[] {
  const { table, column, points, worksheet } = target;
  const earlier = points.earlierAt(row);
  const text = table.peek(row, column);
  const isEmpty = ["", "-"].includes(text);
  if (earlier === value) return [];
  // Newer versions of mod/assign/feedback/offline take a 0 for an empty cell.
  if (worksheet !== undefined && value === 0)
    return [
      `Moodle may skip ${label}, because the grade is 0. Enter it by hand${isEmpty ? "" : `, or the grade stays ${text}`}.`,
    ];
  const change = value < earlier ? "lowered to" : "replaced by";
  return isEmpty ? [] : [`${label} had ${text}, which is ${change} ${points.formatPoints(value)}.`];
}

/** Returns why a student's cell stays unchanged, or undefined if it gets a grade. */
function whyLeft(entry: GradebookEntry, row: Row, target: TargetColumn): string | undefined {
  const why = whyNoGrade(entry) ?? whyRefused(entry.grades[0], row, target);
  const where = target.isPartial && entry.grades.length === 0 ? " in this folder" : "";
  if (why !== undefined) return `${entry.label} ${why}${where}, so the cell is unchanged.`;
  if (!entry.isUntimed) return undefined;
  const advice = `Match ${inQuotes(entry.grades[0].submission)} to a student on the roster.`;
  return `${entry.label} may have been late, so the cell is unchanged. ${advice}`;
}

/** Returns why the platform takes no grade for a student, as a clause that follows the name. */
function whyRefused(grade: Grade, row: Row, { table, column, worksheet }: TargetColumn): string | undefined {
  const text = table.peek(row, column).toUpperCase();
  if (["EX", "EXCUSED", "EXEMPT"].includes(text)) return "is excused";
  if (text === "N/A" && worksheet === undefined)
    return "would be skipped on import, because the assignment is unassigned or still anonymous (N/A)";
  if (worksheet?.isLocked(row)) return "has a grade that is locked or overridden in Moodle";
  const { earned, points } = sheetOf(grade);
  if (worksheet?.isOnScale(row, String(earned), points) === false)
    return `has ${earned} of ${points} points, which isn't on the assignment's scale in Moodle`;
  return undefined;
}

function outdatedNotes(entries: readonly GradebookEntry[]): string[] {
  if (entries.length === 0) return [];
  const names = listOf(entries.map(({ label }) => label));
  return [
    `Moodle will skip ${names}, because it can't read the translated date of their last grade. When you upload the file, allow it to update records that were modified more recently.`,
  ];
}

function columnsToWrite(
  { table, column, worksheet }: TargetColumn,
  student: Column | undefined,
  isRoster: boolean,
): readonly Column[] {
  // Moodle's worksheet and GitHub Classroom's export have only one assignment.
  const isWorksheet = worksheet !== undefined && worksheet.columns.length > 0;
  if (isWorksheet || (column.meaning === "grade" && table.columnsOf("most").length === 1)) return table.columns;
  const kept = new Set([column, student, ...columnsBeside(table, column, isRoster)]);
  return table.columns.filter((each) => kept.has(each));
}

function csvWith(table: Table, columns: readonly Column[], written: readonly FilledRow[]): string {
  const texts = new Map(written.map((each) => [each.row, each.texts]));
  const rows = table.sheet.rows.filter(({ number }) => number >= table.header.number);
  const cellsOf = (row: Row) =>
    columns.map(({ index }) => {
      const { text, quoted } = row.cells.at(index) ?? { text: "", quoted: false };
      return { text: texts.get(row)?.get(index) ?? text, quoted };
    });
  return csvText(rows.map(cellsOf), table.sheet.layout);
}
