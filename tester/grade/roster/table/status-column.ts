/**
 * Reads the Status column of Moodle's worksheet: `Submitted for grading - Extension granted until: …`.
 */
import { readingsOf } from "../../time/readings";
import type { Row } from "./sheet";
import type { Column, Table } from "./table";
import { TimeColumn, type TimeOptions } from "./time-column";

/**
 * Detects an extension in Moodle's status, in any language. No other part of the status has a date: lateness is a
 * duration.
 */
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

function statusColumnOf(table: Table): Column | undefined {
  return table.columnsOf("status").at(0);
}

/** Moodle separates the parts of a status with dashes. Older versions use newlines. */
function extensionsIn(status: string, isMoodle: boolean): string[] {
  const parts = status.split(/ -(?: |$)|[\r\n]/);
  return parts.filter((part) => EXTENSION.test(part) || (isMoodle && DATE.test(part))).map((part) => part.trim());
}

/**
 * Returns each row's extensions, unparsed. Adds "Extension:" where needed, so they are recognized outside a Moodle
 * table.
 */
export function statusExtensions(table: Table, rows: readonly Row[]): string[] {
  const column = statusColumnOf(table);
  if (column === undefined) return [];
  const isMoodle = table.platform.name === "Moodle";
  const labelled = (part: string): string => (EXTENSION.test(part) ? part : `Extension: ${part}`);
  return rows.map((row) => extensionsIn(table.peek(row, column), isMoodle).map(labelled).join(" - "));
}

/** What a status says about a student's submission. Both are false for a status that can't be read. */
export interface SubmissionStatus {
  hasSubmitted: boolean;
  isLate: boolean;
}

export function statusIn(table: Table, row: Row): SubmissionStatus | undefined {
  const column = statusColumnOf(table);
  if (column === undefined) return undefined;
  const text = table.peek(row, column);
  return { hasSubmitted: /^(submitted|(un)?graded)\b/i.test(text), isLate: /\d [a-z]+ late\b/.test(text) };
}

export class StatusColumn {
  readonly times: TimeColumn;

  /** Returns undefined unless some row's status has an extension. */
  static of(table: Table, options: TimeOptions): StatusColumn | undefined {
    const column = statusColumnOf(table);
    if (column === undefined) return undefined;
    const status = new StatusColumn(table, column, table.platform.name === "Moodle", options);
    return table.rows.some((row) => status.hasExtension(row)) ? status : undefined;
  }

  private constructor(
    private readonly table: Table,
    private readonly column: Column,
    private readonly isMoodle: boolean,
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

  private extensionsIn(row: Row): string[] {
    return extensionsIn(this.table.text(row, this.column), this.isMoodle);
  }
}
