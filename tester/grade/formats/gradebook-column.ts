/** Knows the columns that an import needs, reads and writes a column's numbers, and scales a total to its maximum. */
import { assignmentIn, IDENTITY, keyOf } from "../roster/table/columns";
import { PERSONAL } from "../roster/table/person";
import { inQuotes, TableError, type Row } from "../roster/table/sheet";
import type { Column, Table } from "../roster/table/table";
import { roundPoints } from "../../score/round-points";
import type { GradeSheet } from "../sheet";

/**
 * Matches a total that the platform calculates. Blackboard writes words such as "up to" before its maximum, and
 * Brightspace exports it as a fraction.
 */
const CALCULATED =
  /\[[^[\]:：]*[:：]\s*\p{L}[^[\]]*\d[^[\]]*\] ?\|\d+$|(Final Grade|Subtotal) (Numerator|Denominator)$/u;
/** Matches the ending that Blackboard and Brightspace give to a column of grades. */
export const PLATFORM_ENDING = /\|\d+$|<[^<>]+>$/;

function isIdentity({ meaning }: Column): boolean {
  return meaning !== undefined && IDENTITY.includes(meaning);
}

/** Returns why a column can't take grades. @param student the column that --gradebook-student names */
export function objectionTo(column: Column, student: Column | undefined): string | undefined {
  if (column === student || isIdentity(column)) return "identifies the students";
  return CALCULATED.test(column.name) ? "is calculated by the platform" : undefined;
}

/** Brightspace requires the first column. With the second, Moodle refuses to overwrite a newer grade. */
const FOR_IMPORTER = ["endoflineindicator", "lastdownloadedfromthiscourse"];

const BRIGHTSPACE_KEYS = ["orgdefinedid", "username"];

export function isBrightspace(table: Table, column: Column): boolean {
  return BRIGHTSPACE.test(column.name) || table.columns.some(({ name }) => keyOf(name) === FOR_IMPORTER[0]);
}

/**
 * Returns the columns to keep beside the assignment's. In an import, any other column would overwrite newer grades or
 * notes on the platform with those of the export. The folder's own copy also needs the names, the teams and the
 * maximum.
 *
 * @param student the column that --gradebook-student names
 */
export function columnsBeside(
  table: Table,
  assignment: Column,
  student: Column | undefined,
  { isForImport }: { isForImport: boolean },
): Column[] {
  const { columns, rows } = table;
  const section = table.columnsOf("section").at(0);
  const read = [student, ...[...PERSONAL, "most" as const].flatMap((meaning) => table.columnsOf(meaning))];
  if (assignmentIn(assignment.name) !== undefined && section !== undefined) {
    // Canvas reads the columns up to the section by their position, and imports the rest (lib/gradebook_importer.rb).
    const isKept = (column: Column): boolean =>
      column.index <= section.index || (!isForImport && read.includes(column));
    return columns.filter((column) => isIdentity(column) || (isKept(column) && !assignmentIn(column.name)));
  }
  const isForImporter = (column: Column): boolean =>
    FOR_IMPORTER.includes(keyOf(column.name)) ||
    (rows.length > 0 && rows.every((row) => table.peek(row, column) === "#"));
  // D2L's help on importing grades says to leave out names and email addresses.
  const keys = columns.filter(({ name }) => BRIGHTSPACE_KEYS.includes(keyOf(name)));
  if (isForImport && isBrightspace(table, assignment) && keys.length > 0)
    return [...keys, ...columns.filter(isForImporter)];
  // Blackboard translates the names of the student's columns, which come before the first grade.
  const firstGrade = columns.findIndex(({ name }) => BLACKBOARD.test(name));
  const isNeeded = (column: Column): boolean =>
    column.index < firstGrade || read.includes(column) || isForImporter(column);
  return columns.filter((column) => isNeeded(column) && !PLATFORM_ENDING.test(column.name));
}

type Total = Pick<GradeSheet, "earned" | "points" | "share">;

/**
 * Parses a number as Canvas and Moodle do: the last comma or point starts the decimals. Returns NaN for any other text.
 */
export function numberIn(text: string): number {
  const digits = text.normalize("NFKC").replace(/[\s'’]/g, "");
  return /^-?[\d.,]*\d(E[+-]?\d+)?$/.test(digits)
    ? Number(digits.replace(/[.,](?=.*[.,])/g, "").replace(",", "."))
    : NaN;
}

/** Matches the maximum in Blackboard's `Lab 2 [Total Pts: 50 Score] |123456`, whose words are translated. */
const BLACKBOARD = /\[[^[\]:：]*[:：][^[\]\d]*(\d(?:[\d.,\s]*\d)?)[^[\]]*\] ?\|\d+$/;
/** Matches the maximum in Brightspace's `Lab 2 Points Grade <Numeric MaxPoints:50 Weight:10>`. */
const BRIGHTSPACE = /<[^<>]*MaxPoints: ?([\d.,]+)[^<>]*>$/i;
/** Matches the headers with which these two platforms expect something other than points. */
const NOT_POINTS =
  /\[Total Pts:(?![^\]]*(Score|\d)\])|\d (Prozent|Po(u?)rcent|Percent)[^[]*\] ?\|\d+$|(Weighted Grade|Scheme Symbol) <|<(PassFail|SelectBox|Text)\b/i;

/** In a column out of 100, a percentage is the same number as the points. */
const PERCENT_OF_100 = /: 100([.,]0+)? (Prozent|Po(u?)rcent|Percent)/i;

/** Returns the maximum in a header, or "". Blackboard groups digits, as in `1,000` or, in German, `1.000`. */
function maximumIn(header: string): string {
  const separator = header.includes("[Total Pts:") ? /,/g : /[.,](?=\d\d0$)/;
  return BLACKBOARD.exec(header)?.[1].replace(separator, "") ?? BRIGHTSPACE.exec(header)?.[1] ?? "";
}

export class ColumnPoints {
  /** Canvas has a row with each column's maximum. */
  private readonly canvasRow: Row | undefined;
  /** The column's greatest maximum, as it is written, or "" if it has none. */
  private readonly greatest: string;
  private readonly hasComma: boolean;

  /**
   * @param maxima the column in which Moodle and GitHub Classroom repeat the maximum for each row
   * @throws TableError if grades can't be scaled to the maximum
   */
  constructor(
    private readonly table: Table,
    private readonly column: Column,
    private readonly maxima: Column | undefined,
    private readonly isScaled: boolean,
  ) {
    if (isScaled && NOT_POINTS.test(column.name) && !PERCENT_OF_100.test(column.name))
      throw new TableError(`its column ${inQuotes(column.name)} doesn't hold points: export the grades as points`);
    this.canvasRow = table.rows.find(({ cells }) => cells.some(({ text }) => keyOf(text) === "pointspossible"));
    const texts = [...new Set(table.rows.map((row) => this.maximumText(row)))].filter(Boolean);
    this.greatest = texts.sort((a, b) => numberIn(b) - numberIn(a)).at(0) ?? "";
    this.hasComma = [this.greatest, ...table.rows.map((row) => table.peek(row, column))].some((text) =>
      /\d,\d+$/.test(text),
    );
    // GitHub Classroom writes 0 if it has run no tests of its own.
    const unusable = texts.find((text) => !(numberIn(text) > 0) && (numberIn(text) !== 0 || this.maxima === undefined));
    if (isScaled && unusable !== undefined)
      throw new TableError(
        `grades can't be scaled to ${inQuotes(unusable)}, the maximum of its column ${inQuotes(column.name)}: give the assignment a maximum above 0, and export it again`,
      );
  }

  /** Returns undefined if the column has no maximum above 0. */
  maximumAt(row: Row): number | undefined {
    return [this.maximumText(row), this.greatest].map(numberIn).find((maximum) => maximum > 0);
  }

  /** Returns the number for a row's cell, to two decimals. */
  valueAt(row: Row, { earned, points, share }: Total): number {
    const maximum = this.maximumAt(row);
    if (!this.isScaled || maximum === undefined || maximum === points || points === 0) return earned;
    const value = roundPoints(share * maximum);
    // Rounding must not turn full points into a bonus, which Moodle would skip.
    return share <= 1 ? Math.min(value, maximum) : value;
  }

  /** Blackboard marks an ungraded attempt in the cell. Returns any earlier points, or undefined without that mark. */
  awaitedAt(row: Row): string | undefined {
    return /^needs (?:grading|marking)[ (]*([^)]*)/i.exec(this.table.peek(row, this.column))?.[1];
  }

  /** Returns the points that a row's cell has now. It is NaN for an empty cell or a letter grade. */
  earlierAt(row: Row): number {
    const text = this.awaitedAt(row) ?? this.table.peek(row, this.column);
    return text.endsWith("%")
      ? roundPoints((numberIn(text.slice(0, -1)) * (this.maximumAt(row) ?? NaN)) / 100)
      : numberIn(text);
  }

  formatPoints(value: number): string {
    return String(value).replace(".", this.hasComma ? "," : ".");
  }

  /** Returns a sentence if the column's maximum isn't that of the grades. */
  notesFor({ points }: Total): string[] {
    const name = inQuotes(this.column.name);
    const maximum = numberIn(this.greatest);
    if (maximum === points || (this.greatest === "" && !this.isScaled)) return [];
    if (this.greatest === "" || (this.isScaled && maximum === 0))
      return [`${name} has no maximum, so the grades are out of ${points} points.`];
    const start = `${name} is out of ${this.greatest} points`;
    return this.isScaled
      ? [`${start}, so the grades are scaled from ${points}.`]
      : [`${start}, but these grades are out of ${points}. To scale them, set defaults = "0.6" in raftlab.config.ts.`];
  }

  private maximumText(row: Row): string {
    if (this.canvasRow !== undefined) return this.table.peek(this.canvasRow, this.column);
    if (this.maxima !== undefined) return this.table.peek(row, this.maxima);
    return maximumIn(this.column.name);
  }
}
