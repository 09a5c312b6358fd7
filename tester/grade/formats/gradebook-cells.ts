/**
 * Decides what to write into one column of an exported gradebook for each student, and warns of what the course
 * platform will do with it when the instructor imports the file.
 */
import { counted } from "../../base/text/counted";
import type { Grade } from "../result";
import type { Gradebook } from "../roster/gradebook-rows";
import { type Row } from "../roster/table/sheet";
import type { Table } from "../roster/table/table";

import type { StudentRow } from "../students/row";
import { ColumnPoints } from "./gradebook-column";
import { openGradeColumn } from "../platforms/platforms";
import { sheetForParts, type Target } from "./gradebook-targets";

export interface CellChange {
  /** The new text. Absent if the cell isn't written. */
  text?: string;
  /** The points in the cell. */
  value?: number;
  /** A clause for the student's line in the list of changes. */
  note?: string | undefined;
  /**
   * Set if the platform has other points than this folder knows of, so the note is shown even if nothing has changed.
   */
  isUrgent?: boolean;
}

export const NO_CHANGE: CellChange = {};

const REMOVE_BY_HAND = "remove it by hand if the platform has it";

/**
 * Decides the cells of one column. A `Row` is a row of the export, and a `StudentRow` is the grader's own record of the
 * student. Its `published` lists the points that earlier gradings wrote for her. Points are withdrawn if they were
 * written once and no longer count.
 */
export class ColumnCells {
  /** How the platform takes this column's grades. */
  readonly gradeColumn: ReturnType<typeof openGradeColumn>;
  readonly points: ColumnPoints;
  private readonly table: Table;

  /** @throws TableError if grades can't be scaled to the column's maximum */
  constructor(
    { table }: Gradebook,
    readonly target: Target,
    isScaled: boolean,
  ) {
    this.table = table;
    this.gradeColumn = openGradeColumn(table, target.column);
    this.points = new ColumnPoints(table, target.column, this.gradeColumn, isScaled);
  }

  /**
   * Whether the platform may still have points that were imported earlier and have since been withdrawn. An empty cell
   * counts, because the export may be older than that import. Any other value was entered on the platform, and stays.
   */
  isWithdrawn(row: Row, { published }: StudentRow): boolean {
    const points = published?.points ?? [];
    const withdrawnPoints = points.filter(({ state }) => state === "withdrawn");
    if (this.isEmpty(row)) return withdrawnPoints.length > 0 && withdrawnPoints.length === points.length;
    return withdrawnPoints.some(({ value }) => value === this.points.currentPointsAt(row));
  }

  clearCell(): CellChange {
    const note = this.gradeColumn.whenEmptied ?? `an import may not erase the old grade, so ${REMOVE_BY_HAND}`;
    return { text: "", note, isUrgent: true };
  }

  /** For a withdrawn grade that no import from this folder may erase, because the cell may now be a colleague's. */
  withdrawn(row: Row): CellChange {
    return { note: `the grade was withdrawn, so ${REMOVE_BY_HAND}`, isUrgent: !this.isEmpty(row) };
  }

  /** For a student without a grade, whose cell stays as it was exported. */
  leaveCell(row: Row): CellChange {
    const existingPoints = this.points.currentPointsAt(row);
    const note =
      this.whyExcused(row) ??
      (existingPoints > 0 ? `the cell keeps its ${counted(existingPoints, "point")}` : undefined);
    return { note };
  }

  isEmpty(row: Row): boolean {
    return ["", "-"].includes(this.points.pendingPointsAt(row) ?? this.textAt(row));
  }

  /** Returns why a student needn't do this work, as a clause. */
  whyExcused(row: Row): string | undefined {
    const text = this.textAt(row).toUpperCase();
    if (["EX", "EXCUSED", "EXEMPT"].includes(text)) return "excused";
    const isUnassigned = text === "N/A" && !this.gradeColumn.hasNoMarks;
    return isUnassigned ? "not assigned, or still anonymous (N/A)" : undefined;
  }

  /** Whether the platform takes no grade in this cell, whatever its value. */
  isClosed(row: Row): boolean {
    return (this.whyExcused(row) ?? this.gradeColumn.whyLocked?.(row)) !== undefined;
  }

  filled(row: Row, grade: Grade, student: StudentRow): CellChange {
    const { points, gradeColumn, target } = this;
    const sheet = sheetForParts(grade, target.parts);
    const refused =
      this.whyExcused(row) ?? gradeColumn.whyLocked?.(row) ?? gradeColumn.whyRefused?.(row, sheet.earned, sheet.points);
    if (refused !== undefined) return { note: `left out: ${refused}` };
    const value = points.valueAt(row, sheet);
    const maximum = points.maximumAt(row) ?? sheet.points;
    const above = value > maximum ? gradeColumn.whenAbove?.(value, maximum) : undefined;
    const remark = above === undefined ? this.describeReplacement(row, value, student) : { note: above };
    return { text: points.formatPoints(value), value, ...remark };
  }

  private textAt(row: Row): string {
    return this.table.peek(row, this.target.column);
  }

  /** Returns a note if a new value replaces a grade that didn't come from this folder, or if it may fail to. */
  private describeReplacement(
    row: Row,
    value: number,
    { published }: StudentRow,
  ): Pick<CellChange, "note" | "isUrgent"> {
    const exportedPoints = this.points.currentPointsAt(row);
    const text = this.textAt(row);
    const isEmpty = this.isEmpty(row);
    if (exportedPoints === value) return {};
    // Some platforms may not import a 0 as a grade. `whenZero` is the platform's warning about that.
    if (this.gradeColumn.whenZero !== undefined && value === 0)
      return {
        note: `${this.gradeColumn.whenZero}${isEmpty ? "" : `, or the grade stays ${text}`}`,
        isUrgent: !isEmpty,
      };
    // The cell is empty or has points that this folder wrote, so nobody's manual grade is overwritten.
    if (isEmpty || published?.points.some((each) => each.value === exportedPoints))
      return { note: this.gradeColumn.whenChanged?.(row) };
    return { note: `the import replaces the platform's ${text}`, isUrgent: true };
  }
}
