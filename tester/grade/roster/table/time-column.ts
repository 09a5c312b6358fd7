/**
 * Reads the times in one column of a roster or a gradebook. All cells use the same order of day and month, and the
 * header may give their zone.
 */
import type { Zone } from "luxon";
import type { DateOrder } from "../../time/day";
import { deadlineOf, parseTimeReadings, TimeError, type TimeReading } from "../../time/readings";
import { isAmbiguousZone, parseZone } from "../../time/zone";
import { remarkIn } from "./columns";
import type { Labs } from "./lab-columns";
import { inQuotes, TableError, type Row } from "./sheet";
import type { Column, Table } from "./table";
import { isSameDeadline, type LateRule } from "../../time/deadline";

/** If a date with a two-digit year is further than this from the deadline, its year and its day may be swapped. */
const MAX_DISTANCE_FROM_DEADLINE_MS = 300 * 86_400_000;

export interface TimeOptions extends Partial<LateRule> {
  /** Set for a gradebook beside a roster. Its due dates may only say how long the platform accepts late work. */
  isBesideRoster?: boolean;
  labs?: Labs;
}

interface DetectedOrder {
  is: DateOrder;
  source: string;
}

/** Reads the date order from a remark in the column's name, such as `(DD/MM/YYYY)`. */
function orderIn({ name }: Column): DetectedOrder | undefined {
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
  const zone = words.map((word) => parseZone(word, own)).find((found) => found !== undefined);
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
  private readonly order: DetectedOrder | undefined;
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

  /** Returns the cell's time, or undefined if it has none. @throws RowError if the time is ambiguous */
  read(row: Row): TimeReading | undefined {
    const all = this.parseCell(row);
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
    if (
      reading?.isShort &&
      dueMs !== undefined &&
      Math.abs(reading.moment.toMillis() - dueMs) > MAX_DISTANCE_FROM_DEADLINE_MS
    )
      throw this.table.errorAt(row, this.column, "is far from the deadline: write the year with four digits");
    return reading && this.zone ? { ...reading, hasZone: true } : reading;
  }

  /** In a column of due dates, the rows whose date is later than both the class's deadline and a classmate's date. */
  get extendedRows(): ReadonlySet<Row> {
    if (this.extended !== undefined) return this.extended;
    const ends = this.table.rows.map((row) => ({ row, ms: this.earliestDeadlineIn(row) }));
    const usualMs = ends.reduce((least, { ms }) => Math.min(least, ms), Infinity);
    this.extended = new Set(ends.filter(({ ms }) => !isSameDeadline(ms, usualMs)).map(({ row }) => row));
    return this.extended;
  }

  /** Returns the earliest deadline that a cell can give, which is never before the class's. */
  private earliestDeadlineIn(row: Row): number {
    const dueMs = this.options.dueMs!;
    const all = this.tryParseCell(row).map((reading) => deadlineOf(reading).toMillis());
    const later = all.filter((ms) => ms > dueMs);
    return later.length === 0 || all.some((ms) => isSameDeadline(ms, dueMs)) ? dueMs : Math.min(...later);
  }

  private parseCell(row: Row): TimeReading[] {
    try {
      return parseTimeReadings(this.timeIn(row), this.options.zone, this.zone);
    } catch (error) {
      throw error instanceof TimeError ? this.table.errorAt(row, this.column, error.message) : error;
    }
  }

  /** An unreadable cell says nothing about its column. Its error is reported when its row is read. */
  tryParseCell(row: Row): TimeReading[] {
    try {
      return this.parseCell(row);
    } catch (error) {
      if (error instanceof TableError) return [];
      throw error;
    }
  }

  /** An unambiguous date, such as `12/19/2026`, decides the order for the whole column. */
  private orderOfCells(): DetectedOrder | undefined {
    for (const row of this.table.rows) {
      const readings = this.tryParseCell(row);
      if (readings.length !== 1) continue;
      const { order } = readings[0];
      if (order !== undefined) return { is: order, source: `row ${row.number}` };
    }
    return undefined;
  }
}
