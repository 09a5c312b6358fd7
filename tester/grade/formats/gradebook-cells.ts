/** Decides what one column of a gradebook gets in a student's row, and what the platform will make of it. */
import { counted } from "../../base/text/counted";
import type { Grade } from "../result";
import type { Gradebook } from "../roster/gradebook-rows";
import { inQuotes, type Row } from "../roster/table/sheet";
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
  notes: string[];
  /** These replace the notes if another of her cells puts her row into the file to import. */
  notesInFile?: string[];
  /** Set if the platform may have wrong points that only the instructor can remove. */
  isOpen?: true;
}

export const NO_CHANGE: CellChange = { texts: new Map(), notes: [] };

export class Cells {
  readonly worksheet: Worksheet | undefined;
  readonly points: ColumnPoints;
  private readonly table: Table;

  /** @throws TableError if grades can't be scaled to the column's maximum */
  constructor(
    { table, student }: Gradebook,
    readonly target: Target,
    isScaled: boolean,
  ) {
    this.table = table;
    this.worksheet = Worksheet.in(table, target.column, student);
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

  emptied(label: string, row: Row): CellChange {
    const texts = new Map([[this.target.column.index, ""]]);
    const feedback = this.worksheet?.feedback?.index;
    if (feedback !== undefined) texts.set(feedback, withSheet(row.cells.at(feedback)?.text ?? "", []));
    const note = `${label} no longer has a grade, so the cell is now empty. An import erases whatever the platform has there, so check that nobody has entered a new grade. To give this student points, use adjustments.csv.`;
    return { texts, notes: [note] };
  }

  /** Another TA grades a student who isn't on the roster, so no import from this folder may erase her cell. */
  contested(label: string, row: Row): CellChange {
    if (this.isEmpty(row)) {
      const note = `${label} isn't on the roster, and is left out of the file to import. If you have imported the grade that you withdrew, remove it on the platform.`;
      return { ...NO_CHANGE, notes: [note] };
    }
    const note = `${label} isn't on the roster, and the cell has ${this.textAt(row)}, which may be the grade that you withdrew or a colleague's. If it is yours, empty it on the platform and export again. Otherwise, delete that row from the export.`;
    return { ...NO_CHANGE, notes: [note], isOpen: true };
  }

  /** An empty cell may be older than the import of her points, or a colleague may have filled it since. */
  emptiedBefore(label: string): CellChange {
    const note = `An earlier command withdrew the grade of ${label}. If you haven't imported that command's file, check that the cell is empty on the platform.`;
    return { ...NO_CHANGE, notes: [note] };
  }

  /** @param why a clause that follows the name */
  left(label: string, row: Row, why: string): CellChange {
    const kept = this.points.earlierAt(row);
    const note = `${label} ${why}, and is left out of the file to import.`;
    return {
      ...NO_CHANGE,
      notes: [kept > 0 ? `${note} The cell still has ${counted(kept, "point")}.` : note],
      notesInFile: [`${label} ${why}, so the cell in ${inQuotes(this.target.column.name)} stays as it was exported.`],
    };
  }

  isEmpty(row: Row): boolean {
    return ["", "-"].includes(this.points.awaitedAt(row) ?? this.textAt(row));
  }

  /** Returns why a student needn't do this work, as a clause that follows the name. */
  whyExcused(row: Row): string | undefined {
    const text = this.textAt(row).toUpperCase();
    if (["EX", "EXCUSED", "EXEMPT"].includes(text)) return "is excused";
    const isUnassigned = text === "N/A" && this.worksheet === undefined;
    return isUnassigned ? "isn't assigned this work or is still anonymous (N/A)" : undefined;
  }

  /** Whether the platform takes no grade in this cell, whatever its value. */
  isClosed(row: Row): boolean {
    return this.whyExcused(row) !== undefined || this.worksheet?.isLocked(row) === true;
  }

  filled(label: string, row: Row, whole: Grade): CellChange {
    const { points, worksheet, target } = this;
    const { grade, sheet } = sheetFor(whole, target.parts);
    const refused = this.whyExcused(row) ?? this.whyRefused(row, sheet);
    if (refused !== undefined) return this.left(label, row, refused);
    const value = points.valueAt(row, sheet);
    const maximum = points.maximumAt(row) ?? sheet.points;
    const texts = new Map([[target.column.index, points.formatPoints(value)]]);
    // Moodle would still import the feedback, which would then contradict the grade.
    if (worksheet?.maximum !== undefined && value > maximum) {
      const note = `Moodle will skip ${label}, because ${value} is above the maximum of ${maximum}. Lower the total in adjustments.csv, or enter the grade by hand.`;
      return { texts, value, notes: [note] };
    }
    if (worksheet?.feedback !== undefined) {
      const { index } = worksheet.feedback;
      const scaled = value === sheet.earned ? [] : [`In this gradebook: ${value} of ${maximum} points`];
      texts.set(index, withSheet(row.cells.at(index)?.text ?? "", [...sheetLines(grade, sheet), ...scaled]));
    }
    const cap = `Brightspace will lower the ${value} points of ${label} to ${maximum}, unless the grade item has "Can Exceed" set.`;
    const place = grade.labs.length < whole.labs.length ? ` in ${inQuotes(target.column.name)}` : "";
    const isCapped = value > maximum && isBrightspace(this.table, target.column);
    return { texts, value, notes: [...this.changeNotes(label, row, value, place), ...(isCapped ? [cap] : [])] };
  }

  private textAt(row: Row): string {
    return this.table.peek(row, this.target.column);
  }

  /** Returns a sentence if a new value replaces an earlier grade, or if it may fail to. */
  private changeNotes(label: string, row: Row, value: number, place: string): string[] {
    const earlier = this.points.earlierAt(row);
    const text = this.textAt(row);
    const isEmpty = this.isEmpty(row);
    if (earlier === value) return [];
    // Newer versions of mod/assign/feedback/offline take a 0 for an empty cell.
    if (this.worksheet !== undefined && value === 0)
      return [
        `Moodle may skip ${label}, because the grade is 0. Enter it by hand${isEmpty ? "" : `, or the grade stays ${text}`}.`,
      ];
    const change = value < earlier ? "lowered to" : "replaced by";
    return isEmpty ? [] : [`${label} had ${text}${place}, which is ${change} ${this.points.formatPoints(value)}.`];
  }

  /** Returns why the platform takes no grade for a student, as a clause that follows the name. */
  private whyRefused(row: Row, { earned, points }: GradeSheet): string | undefined {
    const { worksheet } = this;
    if (worksheet?.isLocked(row)) return "has a grade that is locked or overridden in Moodle";
    if (worksheet?.isOnScale(row, String(earned), points) === false)
      return `has ${earned} of ${points} points, which isn't on the assignment's scale in Moodle`;
    return undefined;
  }
}
