/**
 * Reads a roster's extensions and submission times. An unreadable cell is an error, and never counts as empty.
 *
 * A student can get more time in three ways: a column of extensions, an extension in the platform's status text, or her
 * own date in a column of deadlines. A column may be for one lab part, as in `Extension (2A)`, and then overrides a
 * general one.
 */
import { SystemZone, type DateTime } from "luxon";
import { without } from "../../../base/lists";
import { listFew } from "../../../base/text/few";
import { extendDeadline, latenessOf } from "../../time/deadline";
import { deadlineOf, type TimeReading } from "../../time/readings";
import { listUnder } from "../../listener";
import { parseCanvasAssignment, isForTimes, keyOf, type Meaning } from "./columns";
import { LabNames, type LabColumns } from "./lab-columns";
import { TimeColumn, type TimeOptions } from "./time-column";
import { inQuotes, RowError, type Row } from "./sheet";
import { StatusColumn, statusExtensions, statusIn } from "./status-column";
import type { SubmissionStatus } from "../../platforms/platform";
import { quotedList, type Column, type Table } from "./table";
import { parsePerson } from "./person";
import { OTHER_UNIT, parseExtensionLength } from "./span";

/** Matches the ways in which users and platforms write "no value". */
const NO_VALUE = /^([-–—]*|n\/?a|none|null|nan|no|false|keine|nein|not submitted|no submission|missing)$/i;

/** Matches an explicit "no", which overrides a more general column, unlike an empty cell. */
const EXPLICIT_NO = /^(none|no|false|keine|nein)$/i;

const ROWS_SHOWN = 5;

/** Matches the headers that suggest extensions or submission times, and the cells that may hold one. */
const LOOKS_EXTENDED = [
  /exten[sdt]|^ext(days?|hours?)?$|extra(time|day|hour)|deadline|duedate|grace|slipday|latedays?|verlanger|prolong|pror?rog/,
  /[1-9]/,
];
const LOOKS_SUBMITTED = [
  /submit|submiss|handedin|turnedin|timestamp|upload|abgabe|entrega|remis|^(date|time|datum|zeit)/,
  /\d:\d\d|\d[-./]\d+[-./]\d/,
];

export interface Times {
  /** `3 days`, `48 hours`, a time with its UTC offset, or "" for no extension. */
  extension: string;
  /** Her deadline on the platform. It replaces the class's, and her extension counts from it. */
  ownDueMs?: number | undefined;
  submittedAtMs?: number | undefined;
  /** That time with its offset, if the offset is written and isn't the class's. */
  writtenTime?: string | undefined;
  status?: SubmissionStatus | undefined;
  /** Set if a cell of the student's row is unreadable or ambiguous. It says which, and what to do. */
  problem?: string | undefined;
}

/** A column's name and raw cells, one for each student. */
export interface UnreadColumn {
  name: string;
  cells: string[];
}

interface LabTimeColumns {
  lab: string;
  columns: readonly TimeColumn[];
}

export class RosterTimes {
  private readonly labNames: LabNames;
  private readonly extensions: readonly LabTimeColumns[];
  private readonly deadlines: readonly LabTimeColumns[];
  private readonly submissions: readonly LabTimeColumns[];
  private readonly status: StatusColumn | undefined;
  /** The rows whose extension ends before the class's deadline. */
  private readonly expired = new Set<Row>();
  private hasReadLocalTime = false;

  /** Submission times are read only if there is a deadline. @throws TableError */
  constructor(
    private readonly table: Table,
    private readonly options: TimeOptions,
  ) {
    const hasDeadline = options.dueMs !== undefined;
    this.labNames = new LabNames(options.labs ?? { graded: [""], all: [] });
    // A grading without a deadline needs no extensions, but `raftlab dialects` copies them.
    const general = table
      .columnsOf("extension")
      .filter((column) => !options.labs && !this.labNames.namesAssignment(column));
    this.extensions = hasDeadline ? this.columnsOf("extension") : this.openColumns([{ lab: "", columns: general }]);
    this.deadlines = hasDeadline ? this.deadlineColumns() : [];
    this.submissions = hasDeadline ? this.columnsOf("submitted") : [];
    this.status = hasDeadline ? StatusColumn.of(table, options) : undefined;
  }

  get columns(): Column[] {
    const all = [...this.extensions, ...this.deadlines, ...this.submissions];
    return [...all.flatMap(({ columns }) => columns), ...(this.status ? [this.status.times] : [])].map(
      ({ column }) => column,
    );
  }

  /** Whether a column that names no lab part has times, which then apply to whatever is graded. */
  get hasGeneralTimes(): boolean {
    return (
      this.timeColumns().some(
        (column) => !this.labNames.namesAssignment(column) && this.table.hasCell(column, /[1-9]/),
      ) || this.status !== undefined
    );
  }

  private timeColumns(): Column[] {
    return this.table.columns.filter((column) => isForTimes(this.labNames.meaningOf(column)));
  }

  /**
   * Returns the time columns that weren't parsed (for example, because there is no deadline), with their cells from
   * `rows`.
   */
  unparsedColumns(rows: readonly Row[]): UnreadColumn[] {
    const unparsedColumns = without(this.timeColumns(), this.columns).map((column) => ({
      name: column.name,
      cells: rows.map((row) => this.table.peek(row, column).replace(NO_VALUE, "")),
    }));
    const cells = this.status === undefined ? statusExtensions(this.table, rows) : [];
    return cells.some((cell) => cell !== "") ? [...unparsedColumns, { name: "status", cells }] : unparsedColumns;
  }

  /** Returns sentences about the columns and the extensions that have no effect. Call this after the last row. */
  get cautions(): string[] {
    const unused = quotedList(this.unusedColumns().map(({ name }) => name));
    const why = this.options.dueMs === undefined ? "without --due" : 'unless you name one "submitted" or "extension"';
    const expired = listFew(
      [...this.expired].map((row) => describeRow(this.table, row)),
      ROWS_SHOWN,
    );
    return [
      ...listUnder(`These columns look like times or extensions, but have no effect ${why}`, unused),
      ...listUnder("These extensions end before the deadline of the class", expired),
    ];
  }

  /** Leaves out another lab part's column if the graded parts have one like it. */
  private unusedColumns(): Column[] {
    const { table, labNames, options } = this;
    if (options.labs === undefined) return [];
    const used = options.dueMs === undefined ? [] : this.columns;
    const isCovered = (column: Column): boolean =>
      used.some(
        (each) => labNames.meaningOf(each) === labNames.meaningOf(column) && isForTimes(labNames.meaningOf(each)),
      );
    const hasOwnTimes = table.platform.table?.hasOtherDates && table.columnsOf("submitted").length > 0;
    const looksLikeTimes = (column: Column): boolean =>
      (hasOwnTimes && column.meaning !== "submitted" ? [LOOKS_EXTENDED] : [LOOKS_EXTENDED, LOOKS_SUBMITTED]).some(
        ([header, cell]) => header.test(keyOf(column.name)) && table.hasCell(column, cell),
      );
    return table.columns.filter(
      (column) => !isCovered(column) && !parseCanvasAssignment(column.name) && looksLikeTimes(column),
    );
  }

  /** Returns a sentence that names the time zone, if any time that was read has none. */
  get zoneNotes(): string[] {
    const { name } = this.options.zone ?? SystemZone.instance;
    const own = this.table.platform.table?.zoneNote;
    return this.hasReadLocalTime ? [`Times without a zone are read in ${name}.`, ...(own ? [own] : [])] : [];
  }

  /** Returns a row's extension, submission time and status. */
  readRow(row: Row): Times {
    const granted =
      this.readCommonValue(row, this.extensions, (column) => this.extensionIn(row, column, { isGranted: true })) ??
      this.extensionInStatus(row);
    const extension = this.laterOf(granted, this.ownDeadlineIn(row, granted));
    const status = statusIn(this.table, row);
    if (status?.reopenedOn) return { extension, status };
    const submittedAtMs = this.readCommonValue(row, this.submissions, (column) =>
      this.submittedIn(row, column, extension),
    );
    return { extension, submittedAtMs, status, ...(submittedAtMs !== undefined && this.writtenTimeIn(row)) };
  }

  private writtenTimeIn(row: Row): Pick<Times, "writtenTime"> {
    const zone = this.options.zone ?? SystemZone.instance;
    const moments = this.submissions.flatMap(({ columns }) => columns).flatMap((column) => column.tryParseCell(row));
    const other = moments.find(({ moment }) => moment.offset !== zone.offset(moment.toMillis()));
    return other ? { writtenTime: other.moment.toISO()! } : {};
  }

  /** Returns the later of an extension and the student's own deadline, because neither may take time away. */
  private laterOf(granted: string | undefined, own: string | undefined): string {
    if (granted === undefined || own === undefined) return granted ?? own ?? "";
    const [grantedMs, ownMs] = [granted, own].map((each) =>
      extendDeadline(each, this.options.dueMs!, this.options.zone),
    );
    return ownMs > grantedMs ? own : granted;
  }

  private ownDeadlineIn(row: Row, granted: string | undefined): string | undefined {
    // Beside an extension, the cell may be a remark such as "extended".
    const isRemark = ({ column }: TimeColumn): boolean =>
      granted !== undefined && !/\d/.test(this.table.peek(row, column));
    const isClassWideDate = (column: TimeColumn): boolean =>
      !!this.options.isBesideRoster && !column.extendedRows.has(row);
    return this.readCommonValue(row, this.deadlines, (column) =>
      isRemark(column) || isClassWideDate(column) ? undefined : this.extensionIn(row, column, { isGranted: false }),
    );
  }

  /** Beside a roster, a due date counts only if it is a student's own, and so an extension. */
  private deadlineColumns(): LabTimeColumns[] {
    const all = this.columnsOf("deadline");
    const isUsable = ({ columns }: LabTimeColumns): boolean => columns.some((column) => column.extendedRows.size > 0);
    return !this.options.isBesideRoster || all.some(isUsable) ? all : [];
  }

  private columnsOf(meaning: Meaning): LabTimeColumns[] {
    return this.openColumns(this.labNames.columnsOf(this.table, meaning));
  }

  /** Creates the readers for each lab part's columns. Lab parts with identical columns share one entry. */
  private openColumns(all: readonly LabColumns[]): LabTimeColumns[] {
    const distinct = new Map(all.map((each) => [each.columns.map(({ index }) => index).join(), each]));
    return [...distinct.values()].map(({ lab, columns }) => ({
      lab,
      columns: columns.map((column) => new TimeColumn(this.table, column, this.options)),
    }));
  }

  /**
   * Returns the row's value, which must be the same for all lab parts, since a grade has one late penalty. @throws
   * RowError
   */
  private readCommonValue<T>(
    row: Row,
    labs: readonly LabTimeColumns[],
    read: (column: TimeColumn) => T,
  ): T | undefined {
    const values = labs.map(({ columns }) => this.valueIn(row, columns, read));
    // An extension of "0 days" or "0 hours" is the same as none.
    const [first, ...others] = values.map((value) => (/^0 /.test(String(value)) ? undefined : value));
    // The index of the first lab part whose value differs, or 0 if they all agree.
    const other = others.findIndex((value) => value !== first) + 1;
    if (other === 0) return values.at(0);
    const [one, another] = [labs[0], labs[other]].map(
      ({ columns }) => (columns.find(({ column }) => this.labNames.namesAssignment(column)) ?? columns[0]).column,
    );
    throw new RowError(
      `row ${row.number}: ${inQuotes(one.name)} and ${inQuotes(another.name)} differ, but a grade has only one late penalty: grade these lab parts separately, for example with --labs ${labs[other].lab}`,
      (this.table.peek(row, another) === "" ? one : another).index,
    );
  }

  /** Whether a lab part's own cell says that there is no extension. That is the same as 0 days. */
  private saysNoExtension(row: Row, column: Column): boolean {
    const { labNames, table } = this;
    return (
      labNames.namesAssignment(column) &&
      labNames.meaningOf(column) === "extension" &&
      EXPLICIT_NO.test(table.text(row, column))
    );
  }

  /** Returns the row's value in these columns, of which a lab's own come first. @throws RowError if they differ */
  private valueIn<T>(row: Row, columns: readonly TimeColumn[], read: (column: TimeColumn) => T): T | undefined {
    const filled = columns.filter(
      ({ column }) => !NO_VALUE.test(this.table.text(row, column)) || this.saysNoExtension(row, column),
    );
    const own = filled.filter(({ column }) => this.labNames.namesAssignment(column));
    const applicable = own.length > 0 ? own : filled;
    const values = applicable.map(read);
    const other = values.findIndex((value) => value !== values[0]);
    if (other > 0) throw this.table.conflictAt(row, applicable[other].column, applicable[0].column);
    return values.at(0);
  }

  /**
   * @param isGranted true for a column of extensions; false for one of deadlines, which a platform fills in for every
   *   student
   */
  private extensionIn(row: Row, times: TimeColumn, { isGranted }: { isGranted: boolean }): string {
    const { column } = times;
    const span = this.saysNoExtension(row, column)
      ? "0 days"
      : parseExtensionLength(this.table.text(row, column), column);
    if (span !== undefined) return span;
    const problem = OTHER_UNIT.test(column.name)
      ? "is in a unit that isn't supported: write days, hours or weeks, such as 2 hours"
      : "is neither a number of days nor a time such as 2026-12-07 23:59";
    const reading = this.timeIn(row, times, problem);
    // A spreadsheet appends `:00` to a typed time, so treat zero seconds as if the seconds were omitted.
    const deadline = deadlineOf({ ...reading, hasSeconds: reading.moment.second > 0 });
    if (isGranted && deadline.toMillis() < (this.options.dueMs ?? 0)) this.expired.add(row);
    return deadline.toISO({ suppressMilliseconds: true })!;
  }

  /**
   * Returns the cell's time.
   *
   * @param errorClause the end of the message for a cell without a time
   * @throws RowError
   */
  private timeIn(row: Row, times: TimeColumn, errorClause: string): TimeReading {
    const reading = times.read(row);
    if (reading === undefined) throw this.table.errorAt(row, times.column, errorClause);
    this.hasReadLocalTime ||= !reading.hasZone;
    return reading;
  }

  private extensionInStatus(row: Row): string | undefined {
    if (!this.status?.hasExtension(row)) return undefined;
    const { times } = this.status;
    this.timeIn(row, times, 'has an extension that can\'t be read: put it in a column named "extension"');
    return this.extensionIn(row, times, { isGranted: true });
  }

  private submittedIn(row: Row, times: TimeColumn, extension: string): number {
    const { moment, hasTime } = this.timeIn(row, times, "is not a time such as 2026-12-07 23:59");
    const daysLate = (at: DateTime): number | undefined =>
      latenessOf({ submittedAtMs: at.toMillis(), extension }, { ...this.options, percentADay: 0 })?.days;
    // A date without a time of day is acceptable if the start and the end of that day are equally late. It then counts
    // as noon.
    if (!hasTime && daysLate(moment.plus({ minutes: 1 })) !== daysLate(moment.set({ hour: 23, minute: 59 })))
      throw this.table.errorAt(row, times.column, "has no time of day, and the late days depend on it: add the time");
    return (hasTime ? moment : moment.set({ hour: 12 })).toMillis();
  }
}

function describeRow(table: Table, row: Row): string {
  const person = parsePerson(table, row);
  return `row ${row.number}${person ? ` (${person.name || person.login || person.id})` : ""}`;
}
