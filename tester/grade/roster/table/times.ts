/** Reads a roster's extensions and times of handing in. A cell that can't be read never counts as empty. */
import { DateTime } from "luxon";
import { latenessOf } from "../deadline";
import { deadlineOf } from "../time/readings";
import { assignmentIn, keyOf, type Meaning } from "./columns";
import { inQuotes, TableError, type Row } from "./sheet";
import type { Column, Table } from "./table";
import { TimeColumn, type TimeOptions } from "./time-column";

/** What people and platforms write for "nothing". */
const NOTHING = /^([-–—]*|n\/?a|none|null|nan|no|false|keine|nein|not submitted|no submission|missing)$/i;

const UNITS: readonly [unit: "days" | "hours", times: number, words: RegExp][] = [
  ["days", 1, /^(d|days?|tage?n?|jours?|dias?|giorn[oi]|dag|dagen)$/],
  ["hours", 1, /^(h|hrs?|hours?|std|stunden?|heures?|horas?|ore|uur)$/],
  ["days", 7, /^(w|weeks?|wochen?|semaines?|semanas?)$/],
];

/** A unit in a column's name that we can't count in. */
const OTHER_UNIT = /\b(min|mins|minutes?|minuten|seconds?|months?|business|working|school|werktage)\b/i;

/** A column that we don't know, but that may have this meaning. */
const SUSPECT = {
  extension: /extens|extend|^ext$|extra(time|day|hour)|grace|slipday|latedays?|verlanger|prolong|prorog|prorrog/,
  submitted: /submit|submiss|handedin|turnedin|timestamp|upload|abgabe|entrega|remis|^(date|time|datum|zeit)/,
};

function unitIn(words: readonly string[]): (typeof UNITS)[number] | undefined {
  return UNITS.find(([, , pattern]) => words.some((word) => pattern.test(keyOf(word))));
}

/** Reads `3`, `+3 days` or `48 h`. A bare number has the unit in the column's name, or else it is days. */
function spanFrom(text: string, { name }: Column): string | undefined {
  const [, number, word] = /^\+? ?(\d{1,3}(?:[.,]\d\d?)?) ?(\p{L}*)\.?$/u.exec(text) ?? [];
  if (number === undefined || (word === "" && OTHER_UNIT.test(name))) return undefined;
  const named = name
    .split(/\P{L}+|(?<=\p{Ll})(?=\p{Lu})/u)
    .filter((each) => each.length > 1 || /[([]h[)\]]/.test(name));
  const found = word === "" ? (unitIn(named) ?? UNITS[0]) : unitIn([word]);
  if (found === undefined) return undefined;
  const count = Number(number.replace(",", ".")) * found[1];
  // 9.12 is no number of days, but a date without its year.
  return Number.isInteger(count * 2) ? `${count} ${found[0]}` : undefined;
}

export interface Times {
  /** `3 days`, `48 hours` or a time with its offset; empty for none. */
  extension: string;
  /** Milliseconds since 1970. */
  submittedAtMs?: number | undefined;
}

export class RosterTimes {
  private readonly extensions: readonly TimeColumn[];
  private readonly deadlines: readonly TimeColumn[];
  private readonly submissions: readonly TimeColumn[];
  private hasReadLocalTime = false;

  /** Without a deadline, nothing depends on the times of handing in, and they aren't read. @throws TableError */
  constructor(
    private readonly table: Table,
    private readonly options: TimeOptions,
  ) {
    const columnsOf = (meaning: Meaning): TimeColumn[] =>
      table.columnsOf(meaning).map((column) => new TimeColumn(table, column, options));
    const isDue = options.dueMs !== undefined;
    this.extensions = columnsOf("extension");
    this.deadlines = isDue ? columnsOf("deadline") : [];
    this.submissions = isDue ? columnsOf("submitted") : [];
    if (isDue && this.extensions.length === 0) this.checkSuspects("extension");
    if (isDue && this.submissions.length === 0) this.checkSuspects("submitted");
  }

  get columns(): Column[] {
    return [...this.extensions, ...this.deadlines, ...this.submissions].map(({ column }) => column);
  }

  /** Says which zone the times were read in, if the file doesn't. */
  get notes(): string[] {
    return this.hasReadLocalTime ? [`Times without a zone are read in ${DateTime.local().zoneName}.`] : [];
  }

  /** @throws RowError */
  of(row: Row): Times {
    const extension =
      this.agreed(row, this.extensions, (column) => this.extensionIn(row, column)) ??
      this.agreed(row, this.deadlines, (column) => this.extensionIn(row, column)) ??
      "";
    const submittedAtMs = this.agreed(row, this.submissions, (column) => this.submittedIn(row, column, extension));
    return { extension, submittedAtMs };
  }

  /** Returns what these columns say in a row. @throws RowError if they differ */
  private agreed<T>(row: Row, columns: readonly TimeColumn[], read: (column: TimeColumn) => T): T | undefined {
    const filled = columns.filter(({ column }) => !NOTHING.test(this.table.text(row, column)));
    const values = filled.map(read);
    const other = values.findIndex((value) => value !== values[0]);
    if (other > 0) throw this.table.conflictAt(row, filled[other].column, filled[0].column);
    return values.at(0);
  }

  private extensionIn(row: Row, times: TimeColumn): string {
    const span = spanFrom(this.table.text(row, times.column), times.column);
    if (span !== undefined) return span;
    const reading = times.read(row);
    if (reading === undefined)
      throw this.table.errorAt(row, times.column, "is neither a number of days nor a time such as 2026-12-07 23:59");
    this.hasReadLocalTime ||= !reading.hasZone && times.zone === undefined;
    return deadlineOf(reading).toISO({ suppressMilliseconds: true })!;
  }

  private submittedIn(row: Row, times: TimeColumn, extension: string): number {
    const reading = times.read(row);
    if (reading === undefined) throw this.table.errorAt(row, times.column, "is not a time such as 2026-12-07 23:59");
    this.hasReadLocalTime ||= !reading.hasZone && times.zone === undefined;
    const { moment, hasTime } = reading;
    const rule = { dueMs: this.options.dueMs, percentADay: 0 };
    const daysLate = (at: DateTime): number | undefined =>
      latenessOf({ isLate: false, submittedAtMs: at.toMillis(), extension }, rule)?.days;
    if (!hasTime && daysLate(moment.plus({ seconds: 1 })) !== daysLate(moment.set({ hour: 23, minute: 59 })))
      throw this.table.errorAt(row, times.column, "has no time of day, and the late days depend on it: add the time");
    return (hasTime ? moment : moment.set({ hour: 12 })).toMillis();
  }

  /** To ignore such a column would change points in silence. @throws TableError */
  private checkSuspects(meaning: keyof typeof SUSPECT): void {
    const hasValue = (column: Column): boolean =>
      this.table.rows.some((row) =>
        (meaning === "extension" ? /[1-9]/ : /\d{4}|\d:\d\d|\d\/\d+\/\d/).test(this.table.peek(row, column)),
      );
    const suspect = this.table.columns.find(
      (column) =>
        column.meaning === undefined &&
        assignmentIn(column.name) === undefined &&
        !/(score|points|grade|birth)\b/i.test(column.name) &&
        SUSPECT[meaning].test(keyOf(column.name)) &&
        hasValue(column),
    );
    if (suspect === undefined) return;
    const what = meaning === "extension" ? "extensions" : "the times of handing in";
    throw new TableError(
      `its column ${inQuotes(suspect.name)} may have ${what}: name it "${meaning}" if it does, or else remove it`,
    );
  }
}
