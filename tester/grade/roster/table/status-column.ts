/** Reads extensions from the Status column of Moodle's worksheet: `Submitted for grading - Extension granted until: …`. */
import { readingsOf } from "../time/readings";
import { keyOf } from "./columns";
import { isParticipant } from "./person";
import type { Row } from "./sheet";
import type { Column, Table } from "./table";
import { TimeColumn, type TimeOptions } from "./time-column";

const NAMES = ["status", "statut", "estado", "estatus", "stato"];

/** Detects an extension in Moodle's status, in any language. No other part of the status has a date: lateness is a duration. */
const DATE = /\p{Nd}{4}|\p{Nd}:\p{Nd}{2}/u;
/** In a table that isn't from Moodle, the status must mention an extension explicitly. */
const EXTENSION = /\bexten[sd].*[1-9]/i;

/** The maximum number of words in a date with a time. */
const WORDS_MAX = 12;

/** Returns the date and time at the end of a text, or "" if there is none. */
function timeAtEnd(text: string, { zone }: TimeOptions): string {
  const words = text.split(/:\s+|：|\s+/).slice(-WORDS_MAX);
  return words.map((_, i) => words.slice(i).join(" ")).find((end) => readingsOf(end, zone).length > 0) ?? "";
}

export class StatusColumn {
  readonly times: TimeColumn;

  /** Returns undefined unless some row's status has an extension. */
  static of(table: Table, options: TimeOptions): StatusColumn | undefined {
    const column = table.columns.find(({ name }) => NAMES.includes(keyOf(name)));
    if (column === undefined) return undefined;
    const isWorksheet = table
      .columnsOf("id")
      .some((id) => table.rows.some((row) => isParticipant(table.peek(row, id))));
    const status = new StatusColumn(table, column, isWorksheet, options);
    return table.rows.some((row) => status.hasExtension(row)) ? status : undefined;
  }

  private constructor(
    private readonly table: Table,
    private readonly column: Column,
    private readonly isWorksheet: boolean,
    options: TimeOptions,
  ) {
    this.times = new TimeColumn(table, column, options, (row) => {
      const parts = this.extensionsIn(row);
      return parts.length === 1 ? timeAtEnd(parts[0], options) : "";
    });
  }

  hasExtension(row: Row): boolean {
    return this.extensionsIn(row).length > 0;
  }

  /** Moodle separates the parts of a status with dashes. Older versions use newlines. */
  private extensionsIn(row: Row): string[] {
    const parts = this.table.text(row, this.column).split(/ -(?: |$)|[\r\n]/);
    return parts
      .filter((part) => EXTENSION.test(part) || (this.isWorksheet && DATE.test(part)))
      .map((part) => part.trim());
  }
}
