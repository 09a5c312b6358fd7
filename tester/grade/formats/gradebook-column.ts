/**
 * Helpers for filling in a gradebook's grade column: which other columns an import needs, how to parse and format the
 * column's numbers, and how to scale a total to its maximum. A `GradeColumn` has one platform's rules for such a
 * column. `table.columnsOf("most")` gives the columns that hold the maximum points.
 */
import { unique } from "../../base/lists";
import { hasSuffix, isCalculated } from "../platforms/platforms";
import type { GradeColumn } from "../platforms/platform";
import { IDENTITY, keyOf } from "../roster/table/columns";
import { PERSONAL } from "../roster/table/person";
import { inQuotes, TableError, type Row } from "../roster/table/sheet";
import type { Column, Table } from "../roster/table/table";
import { roundPoints } from "../../score/round-points";
import { scalePoints, type GradeSheet } from "../sheet";

function isIdentity({ meaning }: Column): boolean {
  return meaning !== undefined && IDENTITY.includes(meaning);
}

/** Returns why a column can't take grades. @param student the column that --gradebook-student names */
export function whyColumnTakesNoGrades(column: Column, student: Column | undefined): string | undefined {
  if (column === student || isIdentity(column)) return "identifies the students";
  return isCalculated(column) ? "is calculated by the platform" : undefined;
}

/** With this column, an import refuses to overwrite a newer grade. */
const EXPORT_TIME_COLUMN = "lastdownloadedfromthiscourse";

/**
 * Returns the columns to keep beside the assignment's. In an import, any other column would overwrite newer grades or
 * notes on the platform with those of the export. The folder's own copy also needs the names, the teams and the
 * maximum.
 *
 * @param student the column that --gradebook-student names
 */
export function columnsBeside(
  table: Table,
  gradeColumn: GradeColumn,
  student: Column | undefined,
  purpose: { isForImport: boolean },
): readonly Column[] {
  const identifying = [student, ...[...PERSONAL, "most" as const].flatMap((meaning) => table.columnsOf(meaning))];
  const read = table.columns.filter(
    (each) => (identifying.includes(each) && !hasSuffix(each)) || keyOf(each.name) === EXPORT_TIME_COLUMN,
  );
  return gradeColumn.columnsBeside?.(read, purpose) ?? read;
}

type Total = Pick<GradeSheet, "earned" | "points" | "share">;

/**
 * Parses a number as the platforms do: the last comma or point starts the decimals. Returns NaN for any other text.
 */
export function parseGradebookNumber(text: string): number {
  const digits = text.normalize("NFKC").replace(/[\s'’]/g, "");
  return /^-?[\d.,]*\d(E[+-]?\d+)?$/.test(digits)
    ? Number(digits.replace(/[.,](?=.*[.,])/g, "").replace(",", "."))
    : NaN;
}

export class ColumnPoints {
  /** The column that repeats the maximum in each row. */
  private readonly maximumColumn: Column | undefined;
  /** The column's greatest maximum, as it is written, or "" if it has none. */
  private readonly greatestMaximum: string;
  private readonly hasDecimalComma: boolean;

  /** @throws TableError if grades can't be scaled to the maximum */
  constructor(
    private readonly table: Table,
    private readonly column: Column,
    private readonly gradeColumn: GradeColumn,
    private readonly isScaled: boolean,
  ) {
    if (isScaled && gradeColumn.holdsNoPoints)
      throw new TableError(`its column ${inQuotes(column.name)} doesn't hold points: export the grades as points`);
    this.maximumColumn = gradeColumn.maxima ?? table.columnsOf("most").at(0);
    const texts = unique(table.rows.map((row) => this.maximumText(row))).filter(Boolean);
    this.greatestMaximum = texts.sort((a, b) => parseGradebookNumber(b) - parseGradebookNumber(a)).at(0) ?? "";
    this.hasDecimalComma = [this.greatestMaximum, ...table.rows.map((row) => table.peek(row, column))].some((text) =>
      /\d,\d+$/.test(text),
    );
    // GitHub Classroom writes 0 if it has run no tests of its own.
    const unusable = texts.find(
      (text) =>
        !(parseGradebookNumber(text) > 0) && (parseGradebookNumber(text) !== 0 || this.maximumColumn === undefined),
    );
    if (isScaled && unusable !== undefined)
      throw new TableError(
        `grades can't be scaled to ${inQuotes(unusable)}, the maximum of its column ${inQuotes(column.name)}: give the assignment a maximum above 0, and export it again`,
      );
  }

  /** The maximum, if all rows have the same. */
  get commonMaximum(): number | undefined {
    const all = new Set(this.table.rows.map((row) => this.maximumAt(row)));
    return all.size === 1 ? [...all][0] : undefined;
  }

  /** Returns undefined if the column has no maximum above 0. */
  maximumAt(row: Row): number | undefined {
    return [this.maximumText(row), this.greatestMaximum].map(parseGradebookNumber).find((maximum) => maximum > 0);
  }

  /** Returns the number for a row's cell, to two decimals. */
  valueAt(row: Row, total: Total): number {
    const maximum = this.maximumAt(row);
    return this.isScaled && maximum !== undefined ? scalePoints(total, maximum) : total.earned;
  }

  /** If the cell marks an ungraded attempt, returns any earlier points in it. */
  pendingPointsAt(row: Row): string | undefined {
    return this.gradeColumn.pendingPointsIn?.(this.table.peek(row, this.column));
  }

  /** Returns the points that a row's cell has now. It is NaN for an empty cell or a letter grade. */
  currentPointsAt(row: Row): number {
    const text = this.pendingPointsAt(row) ?? this.table.peek(row, this.column);
    return text.endsWith("%")
      ? roundPoints((parseGradebookNumber(text.slice(0, -1)) * (this.maximumAt(row) ?? NaN)) / 100)
      : parseGradebookNumber(text);
  }

  formatPoints(value: number): string {
    return String(value).replace(".", this.hasDecimalComma ? "," : ".");
  }

  /** Returns a sentence if the column's maximum isn't that of the grades. */
  describeScaling({ points }: Total): string[] {
    const name = inQuotes(this.column.name);
    const maximum = parseGradebookNumber(this.greatestMaximum);
    if (maximum === points || (this.greatestMaximum === "" && !this.isScaled)) return [];
    if (this.greatestMaximum === "" || (this.isScaled && maximum === 0))
      return [`${name} has no maximum, so the grades are out of ${points} points.`];
    const start = `${name} is out of ${this.greatestMaximum} points`;
    return this.isScaled
      ? [`${start}, so the grades are scaled from ${points}.`]
      : [`${start}, but these grades are out of ${points}. To scale them, grade the class again.`];
  }

  private maximumText(row: Row): string {
    return (
      this.gradeColumn.maximum ?? (this.maximumColumn === undefined ? "" : this.table.peek(row, this.maximumColumn))
    );
  }
}
