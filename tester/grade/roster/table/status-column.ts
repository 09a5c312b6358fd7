/**
 * Reads the Status column of Moodle's worksheet: `Submitted for grading - Extension granted until: …`.
 */
import { readingsOf } from "../../time/readings";
import { keyOf } from "./columns";
import type { Row } from "./sheet";
import type { Column, Table } from "./table";
import { TimeColumn, type TimeOptions } from "./time-column";
import { PARTICIPANT } from "./person";

const NAMES = ["status", "statut", "estado", "estatus", "stato"];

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
  return table.columns.find(({ name }) => NAMES.includes(keyOf(name)));
}

function isWorksheet(table: Table): boolean {
  return table.columnsOf("id").some((id) => table.hasCell(id, PARTICIPANT));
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
  const isMoodle = isWorksheet(table);
  const labelled = (part: string): string => (EXTENSION.test(part) ? part : `Extension: ${part}`);
  return rows.map((row) => extensionsIn(table.peek(row, column), isMoodle).map(labelled).join(" - "));
}

/** What a status says about a student's submission. */
export interface SubmissionStatus {
  hasSubmitted: boolean;
  /** Both are false for a draft, or for a status that can't be read. */
  hasNothing: boolean;
  /** It is 0 unless the status has a part such as `7 hours 1 min late`. */
  lateMs: number;
}

const UNITS_MS = { day: 86_400_000, hour: 3_600_000, min: 60_000 };

export function statusIn(table: Table, row: Row): SubmissionStatus | undefined {
  const column = statusColumnOf(table);
  if (column === undefined) return undefined;
  const text = table.text(row, column);
  // A translated status can't be read, but a worksheet has a time only for a student who has uploaded something.
  const hasUpload =
    !/^(no|draft|reopened)\b/i.test(text) &&
    PARTICIPANT.test(table.value(row, "id")) &&
    /\d/.test(table.value(row, "submitted"));
  const span = /(\d{1,3} [a-z]+ ){1,3}late\b/.exec(text)?.[0] ?? "";
  const parts = Object.entries(UNITS_MS).map(([unit, ms]) => ms * Number(span.match(`(\\d+) ${unit}`)?.[1] ?? 0));
  return {
    hasSubmitted: /^(submitted|(un)?graded)\b/i.test(text) || hasUpload,
    hasNothing: /^(no submission|missing)\b/i.test(text),
    lateMs: parts.reduce((a, b) => a + b),
  };
}

export class StatusColumn {
  readonly times: TimeColumn;

  /** Returns undefined unless some row's status has an extension. */
  static of(table: Table, options: TimeOptions): StatusColumn | undefined {
    const column = statusColumnOf(table);
    if (column === undefined) return undefined;
    const status = new StatusColumn(table, column, isWorksheet(table), options);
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
