/**
 * Reads the status column of a platform's table, for the extensions in texts such as `Submitted for grading - Extension
 * granted until: …`.
 */
import { parseTimeReadings } from "../../time/readings";
import type { Row } from "./sheet";
import type { Column, Table } from "./table";
import { TimeColumn, type TimeOptions } from "./time-column";
import type { SubmissionStatus } from "../../platforms/platform";
import { partsOfStatus, readStatus } from "../../platforms/status";

/** Matches a status that mentions an extension explicitly. A platform may recognize further forms. */
const EXTENSION = /\bexten[sd].*[1-9]/i;

/** The maximum number of words in a date with a time. */
const WORDS_MAX = 12;

/** Returns the date and time at the end of a text, or "" if there is none. */
function timeAtEnd(text: string, { zone }: TimeOptions): string {
  const words = text.split(/:\s+|：|\s+/).slice(-WORDS_MAX);
  return words.map((_, i) => words.slice(i).join(" ")).find((end) => parseTimeReadings(end, zone).length > 0) ?? "";
}

function statusColumnOf(table: Table): Column | undefined {
  return table.columnsOf("status").at(0);
}

function extensionsIn(status: string, { platform }: Table): string[] {
  return partsOfStatus(status).filter((part) => EXTENSION.test(part) || platform.table?.extension?.test(part));
}

/**
 * Returns each row's extensions, unparsed. Adds "Extension:" where needed, so they are recognized in any table.
 */
export function statusExtensions(table: Table, rows: readonly Row[]): string[] {
  const column = statusColumnOf(table);
  if (column === undefined) return [];

  const labelled = (part: string): string => (EXTENSION.test(part) ? part : `Extension: ${part}`);
  return rows.map((row) => extensionsIn(table.peek(row, column), table).map(labelled).join(" - "));
}

export function statusIn(table: Table, row: Row): SubmissionStatus | undefined {
  const column = statusColumnOf(table);
  return table.platform.table?.statusIn?.(table, row) ?? (column && readStatus(table.peek(row, column)));
}

export class StatusColumn {
  readonly times: TimeColumn;

  /** Returns undefined unless some row's status has an extension. */
  static of(table: Table, options: TimeOptions): StatusColumn | undefined {
    const column = statusColumnOf(table);
    if (column === undefined) return undefined;
    const status = new StatusColumn(table, column, options);
    return table.rows.some((row) => status.hasExtension(row)) ? status : undefined;
  }

  private constructor(
    private readonly table: Table,
    private readonly column: Column,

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
    return extensionsIn(this.table.text(row, this.column), this.table);
  }
}
