/** Reads the times in one column. All cells use the same order of day and month, and the header may give their zone. */
import type { Zone } from "luxon";
import type { DateOrder } from "../../time/day";
import { deadlineOf, readingsOf, TimeError, type TimeReading } from "../../time/readings";
import { isAmbiguousZone, zoneFrom } from "../../time/zone";
import { remarkIn } from "./columns";
import type { Labs } from "./lab-columns";
import { inQuotes, TableError, type Row, RowError } from "./sheet";
import type { Column, Table } from "./table";
import type { LateRule } from "../../time/deadline";
import { few } from "../../../base/text/few";
import { isSameDeadline } from "../../time/deadline";
import { groupBy } from "../../../base/group-by";

/**
 * The furthest that a plausible date is from the deadline. A date further away has the wrong year, or year and day
 * swapped.
 */
export const NEAR_MS = 300 * 86_400_000;

export interface TimeOptions extends Partial<LateRule> {
  /** Set for a gradebook beside a roster. Its due dates may only say how long the platform accepts late work. */
  isBesideRoster?: boolean;
  labs?: Labs;
  /** The current time. A submission time in the future gets a warning. */
  nowMs?: number;
}

interface Order {
  is: DateOrder;
  source: string;
}

/** Reads the date order from a remark in the column's name, such as `(DD/MM/YYYY)`. */
function orderIn({ name }: Column): Order | undefined {
  const [, first] = /\b([dtjm])\1?[-/.][dtjm]{1,2}[-/.][yja]{2}/i.exec(remarkIn(name)) ?? [];
  return first === undefined ? undefined : { is: /m/i.test(first) ? "month-first" : "day-first", source: "the header" };
}

/**
 * Reads the time zone from a remark in the column's name, such as `(UTC)`.
 *
 * @throws TableError if the zone is ambiguous
 */
function zoneIn({ name }: Column, own: Zone | undefined): Zone | undefined {
  const words = [remarkIn(name), ...remarkIn(name).split(/[\s,]+/)];
  const zone = words.map((word) => zoneFrom(word, own)).find((found) => found !== undefined);
  if (
    zone === undefined &&
    (words.some(isAmbiguousZone) ||
      /\btime$|^(us.)?(pacific|mountain|central|eastern)$/i.test(remarkIn(name).replace(/^local time$/i, "")))
  )
    throw new TableError(
      `the time zone of its column ${inQuotes(name)} is ambiguous: write it as (America/Chicago) or (-06:00)`,
    );
  return zone;
}

export class TimeColumn {
  readonly zone: Zone | undefined;
  private readonly order: Order | undefined;
  private rowsByText: ReadonlyMap<string, readonly Row[]> | undefined;
  private extended: ReadonlySet<Row> | undefined;

  /**
   * @param timeIn returns the part of a row's cell that is the time
   * @throws TableError
   */
  constructor(
    private readonly table: Table,
    readonly column: Column,
    private readonly options: TimeOptions,
    private readonly timeIn = (row: Row): string => table.peek(row, column),
  ) {
    this.zone = zoneIn(column, options.zone);
    const { dateOrder } = options;
    this.order = orderIn(column) ?? this.orderOfCells() ?? (dateOrder && { is: dateOrder, source: "--date-order" });
  }

  /** Whether the remark in the column's name is a zone or an order of day and month. */
  get hasFormat(): boolean {
    return this.zone !== undefined || orderIn(this.column) !== undefined;
  }

  /** Returns the cell's time, or undefined if it has none. @throws RowError if the time is ambiguous */
  read(row: Row): TimeReading | undefined {
    const all = this.readings(row);
    const fitting = all.filter(({ order }) => order === undefined || order === (this.order?.is ?? order));
    if (fitting.length > 1) {
      const days = fitting.map(({ moment }) => moment.setLocale("en").toFormat("d MMMM")).join(" or ");
      const advice = "add --date-order day-first or --date-order month-first, or write dates as 2026-12-07";
      throw this.table.errorAt(row, this.column, `could be ${days}: ${advice}`);
    }
    if (all.length > 0 && fitting.length === 0) {
      const clause = `is ${all[0].order}, but ${this.order!.source} is ${this.order!.is}: write dates as 2026-12-07`;
      throw this.table.errorAt(row, this.column, clause);
    }
    const reading = fitting.at(0);
    const { dueMs } = this.options;
    if (reading?.isShort && dueMs !== undefined && Math.abs(reading.moment.toMillis() - dueMs) > NEAR_MS)
      throw this.table.errorAt(row, this.column, "is far from the deadline: write the year with four digits");
    return reading && this.zone ? { ...reading, hasZone: true } : reading;
  }

  /** Whether most rows have the same text as this one. */
  isUsual(row: Row): boolean {
    this.rowsByText ??= groupBy(this.table.rows, this.timeIn);
    return 2 * this.rowsByText.get(this.timeIn(row))!.length > this.table.rows.length;
  }

  /** In a column of due dates, the rows whose date is later than both the class's deadline and a classmate's date. */
  get extendedRows(): ReadonlySet<Row> {
    if (this.extended !== undefined) return this.extended;
    const ends = this.table.rows.map((row) => ({ row, ms: this.endIn(row) }));
    const usualMs = ends.reduce((least, { ms }) => Math.min(least, ms), Infinity);
    this.extended = new Set(ends.filter(({ ms }) => !isSameDeadline(ms, usualMs)).map(({ row }) => row));
    return this.extended;
  }

  /** Returns the earliest deadline that a cell can give, which is never before the class's. */
  private endIn(row: Row): number {
    const dueMs = this.options.dueMs!;
    const all = this.readings(row).map((reading) => deadlineOf(reading).toMillis());
    const later = all.filter((ms) => ms > dueMs);
    return later.length === 0 || all.some((ms) => isSameDeadline(ms, dueMs)) ? dueMs : Math.min(...later);
  }

  private readings(row: Row): TimeReading[] {
    try {
      return readingsOf(this.timeIn(row), this.options.zone, this.zone);
    } catch (error) {
      throw error instanceof TimeError ? this.table.errorAt(row, this.column, error.message) : error;
    }
  }

  /** An unambiguous date, such as `12/19/2026`, decides the order for the whole column. */
  private orderOfCells(): Order | undefined {
    for (const row of this.table.rows) {
      const readings = this.readings(row);
      if (readings.length !== 1) continue;
      const { order } = readings[0];
      if (order !== undefined) return { is: order, source: `row ${row.number}` };
    }
    return undefined;
  }
}

const DAY_MS = 86_400_000;
/** A time further than this from the deadline gets a warning. A date further away than {@link NEAR_MS} is an error. */
const USUAL_MS = 60 * DAY_MS;
const ROWS_SHOWN = 20;

/** Collects the roster's cells whose times are suspiciously far from the deadline. */
export class OddDates {
  private readonly wrong = new Set<string>();
  private readonly odd = new Set<string>();

  constructor(private readonly table: Table) {}

  /** Warnings about cells that were used even though they look odd. */
  get notes(): string[] {
    return few([...this.odd], ROWS_SHOWN);
  }

  /** @param afterMs the cell's time minus the deadline @returns whether the distance is normal */
  checkDistance(row: Row, column: Column, afterMs: number, { isDate = true } = {}): boolean {
    if (Math.abs(afterMs) <= USUAL_MS) return true;
    const clause = `is ${Math.round(Math.abs(afterMs) / DAY_MS)} days ${afterMs < 0 ? "before" : "after"} the deadline`;
    if (isDate && Math.abs(afterMs) > NEAR_MS) this.wrong.add(this.table.sentenceAt(row, column, clause));
    else this.note(row, column, clause);
    return false;
  }

  note(row: Row, column: Column, clause: string): void {
    this.odd.add(`Check ${this.table.sentenceAt(row, column, clause)}.`);
  }

  /** @throws RowError if any dates are clearly wrong; the message lists their cells */
  refuseWrong(): void {
    if (this.wrong.size > 0)
      throw new RowError(
        `${few([...this.wrong], ROWS_SHOWN).join(",\n")}: check the year in the roster and in the deadline`,
      );
  }
}
