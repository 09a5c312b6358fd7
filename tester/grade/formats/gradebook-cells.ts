/** Decides what one column of a gradebook gets in a student's row, and what the platform will make of it. */
import { counted } from "../../base/text/counted";
import type { Grade } from "../result";
import type { Gradebook } from "../roster/gradebook-rows";
import { type Row } from "../roster/table/sheet";
import type { Table } from "../roster/table/table";
import { sheetLines, type GradeSheet } from "../sheet";
import type { StudentRow } from "../students/row";
import { ColumnPoints, isBrightspace } from "./gradebook-column";
import { withSheet, Worksheet } from "./gradebook-moodle";
import { sheetFor, type Target } from "./gradebook-targets";

export interface CellChange {
  /** The new texts, by the index of their column. Empty if the cell isn't written. */
  texts: ReadonlyMap<number, string>;
  /** The points in the cell. */
  value?: number;
  /** A clause for the student's line in the list of changes. */
  note?: string;
  /** Set if the platform has other points than this folder knows of, so the note is due even if nothing has changed. */
  isUrgent?: boolean;
}

export const NO_CHANGE: CellChange = { texts: new Map() };

const BY_HAND = "remove it by hand if the platform has it";

export class Cells {
  readonly worksheet: Worksheet | undefined;
  readonly points: ColumnPoints;
  private readonly table: Table;

  /** @throws TableError if grades can't be scaled to the column's maximum */
  constructor(
    { table }: Gradebook,
    readonly target: Target,
    isScaled: boolean,
  ) {
    this.table = table;
    this.worksheet = Worksheet.in(table, target.column);
    const maxima = this.worksheet?.maximum ?? table.columnsOf("most").at(0);
    this.points = new ColumnPoints(table, target.column, maxima, isScaled);
  }

  /**
   * Whether the platform may have points that the student has lost. An empty cell may be older than their import. Any
   * other value was entered on the platform, and stays.
   */
  isWithdrawn(row: Row, { published }: StudentRow): boolean {
    const points = published?.points ?? [];
    const lost = points.filter(({ state }) => state === "withdrawn");
    if (this.isEmpty(row)) return lost.length > 0 && lost.length === points.length;
    return lost.some(({ value }) => value === this.points.earlierAt(row));
  }

  /** Canvas imports an empty cell as a change, but Moodle skips it, and imports only the feedback. */
  emptied(row: Row): CellChange {
    const texts = new Map([[this.target.column.index, ""]]);
    const feedback = this.worksheet?.feedback?.index;
    if (feedback !== undefined) texts.set(feedback, withSheet(row.cells.at(feedback)?.text ?? "", []));
    const notes = {
      Canvas: "the cell is empty, and an import erases what Canvas has there",
      Moodle: "Moodle skips an empty grade, so remove the old one by hand",
      plain: `an import may not erase the old grade, so ${BY_HAND}`,
    };
    return { texts, note: notes[this.table.platform.name], isUrgent: true };
  }

  /** For a withdrawn grade that no import from this folder may erase, because the cell may now be a colleague's. */
  withdrawn(row: Row): CellChange {
    return { ...NO_CHANGE, note: `the grade was withdrawn, so ${BY_HAND}`, isUrgent: !this.isEmpty(row) };
  }

  /** For a student without a grade, whose cell stays as it was exported. */
  left(row: Row): CellChange {
    const kept = this.points.earlierAt(row);
    const note = this.whyExcused(row) ?? (kept > 0 ? `the cell keeps its ${counted(kept, "point")}` : undefined);
    return { ...NO_CHANGE, ...(note && { note }) };
  }

  isEmpty(row: Row): boolean {
    return ["", "-"].includes(this.points.awaitedAt(row) ?? this.textAt(row));
  }

  /** Returns why a student needn't do this work, as a clause. */
  whyExcused(row: Row): string | undefined {
    const text = this.textAt(row).toUpperCase();
    if (["EX", "EXCUSED", "EXEMPT"].includes(text)) return "excused";
    const isUnassigned = text === "N/A" && this.worksheet === undefined;
    return isUnassigned ? "not assigned, or still anonymous (N/A)" : undefined;
  }

  /** Whether the platform takes no grade in this cell, whatever its value. */
  isClosed(row: Row): boolean {
    return this.whyExcused(row) !== undefined || this.worksheet?.isLocked(row) === true;
  }

  filled(row: Row, whole: Grade, student: StudentRow): CellChange {
    const { points, worksheet, target } = this;
    const { grade, sheet } = sheetFor(whole, target.parts);
    const refused = this.whyExcused(row) ?? this.whyRefused(row, sheet);
    if (refused !== undefined) return { ...NO_CHANGE, note: `left out: ${refused}` };
    const value = points.valueAt(row, sheet);
    const maximum = points.maximumAt(row) ?? sheet.points;
    const texts = new Map([[target.column.index, points.formatPoints(value)]]);
    // Moodle would still import the feedback, which would then contradict the grade.
    if (worksheet?.maximum !== undefined && value > maximum) {
      const note = `Moodle skips ${value}, which is above the maximum of ${maximum}: lower the total, or enter it by hand`;
      return { texts, value, note };
    }
    if (worksheet?.feedback !== undefined) {
      const { index } = worksheet.feedback;
      const scaled = value === sheet.earned ? [] : [`In this gradebook: ${value} of ${maximum} points`];
      texts.set(index, withSheet(row.cells.at(index)?.text ?? "", [...sheetLines(grade, sheet), ...scaled]));
    }
    const isCapped = value > maximum && isBrightspace(this.table, target.column);
    const cap = `Brightspace lowers ${value} to ${maximum}, unless the grade item has "Can Exceed" set`;
    return { texts, value, ...(isCapped ? { note: cap } : this.replacementAt(row, value, student)) };
  }

  private textAt(row: Row): string {
    return this.table.peek(row, this.target.column);
  }

  /** Returns a note if a new value replaces a grade that didn't come from this folder, or if it may fail to. */
  private replacementAt(row: Row, value: number, { published }: StudentRow): Pick<CellChange, "note" | "isUrgent"> {
    const earlier = this.points.earlierAt(row);
    const text = this.textAt(row);
    const isEmpty = this.isEmpty(row);
    if (earlier === value) return {};
    // Newer versions of mod/assign/feedback/offline take a 0 for an empty cell.
    if (this.worksheet !== undefined && value === 0)
      return {
        note: `Moodle may skip a 0, so enter it by hand${isEmpty ? "" : `, or the grade stays ${text}`}`,
        isUrgent: !isEmpty,
      };
    if (isEmpty || published?.points.some((each) => each.value === earlier)) return {};
    return { note: `the import replaces the platform's ${text}`, isUrgent: true };
  }

  /** Returns why the platform takes no grade for a student, as a clause. */
  private whyRefused(row: Row, { earned, points }: GradeSheet): string | undefined {
    const { worksheet } = this;
    if (worksheet?.isLocked(row)) return "the grade is locked or overridden in Moodle";
    if (worksheet?.isOnScale(row, String(earned), points) === false)
      return `${earned} of ${points} points isn't on the assignment's scale in Moodle`;
    return undefined;
  }
}
