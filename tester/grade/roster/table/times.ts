/** Reads a roster's extensions and submission times. An unreadable cell is an error, and never counts as empty. */
import { SystemZone, type DateTime } from "luxon";
import { few } from "../../../base/text/few";
import { deadlineWith, extendedTo, isSameDeadline, latenessOf, timeInWords } from "../../time/deadline";
import { byWeekday, deadlineOf, type TimeReading } from "../../time/readings";
import { isForTimes, keyOf, remarkIn, type Meaning } from "./columns";
import { LabNames, type LabColumns } from "./lab-columns";
import { OddDates, TimeColumn, type TimeOptions } from "./time-column";
import { inQuotes, RowError, TableError, type Row } from "./sheet";
import { StatusColumn, statusExtensions, statusIn, type SubmissionStatus } from "./status-column";
import type { Column, Table } from "./table";
import { personIn } from "./person";
import { OTHER_UNIT, spanFrom, unitIn } from "./span";
import { isCommonDate, remarkFinder, rowsWithValue, suspectsIn, type Suspicion } from "./unread-columns";
import { OtherReadings, type OtherReading, type TimeCell } from "./other-readings";

/** Matches the ways in which users and platforms write "no value". */
const NOTHING = /^([-–—]*|n\/?a|none|null|nan|no|false|keine|nein|not submitted|no submission|missing)$/i;

/** Matches those that answer a question, and so aren't like an empty cell. */
const DENIAL = /^(none|no|false|keine|nein)$/i;

const OVERRIDDEN = "an extension overrides it";
const ROWS_SHOWN = 5;

const LATENESS = "Lateness (H:M:S)";

/** Gradescope's table of grades has no deadline, but says how late each submission was. */
function latenessIn(table: Table, row: Row): number | undefined {
  const column = table.columns.find(({ name }) => name === LATENESS);
  const duration = column && /^(\d{1,5}):(\d\d):(\d\d)$/.exec(table.peek(row, column));
  if (!duration) return undefined;
  const [, hours, minutes, seconds] = duration.map(Number);
  return ((hours * 60 + minutes) * 60 + seconds) * 1_000;
}

export interface Times {
  /** `3 days`, `48 hours`, a time with its UTC offset, or "" for no extension. */
  extension: string;
  submittedAtMs?: number | undefined;
  /** The cell with that time, even if there is no deadline. Undefined if the table has no such column. */
  submittedText?: string | undefined;
  otherReadings?: readonly OtherReading[] | undefined;
  /** What else the row says about her, in cells that no rule reads. */
  remarks?: readonly string[] | undefined;
  /** How late the submission is by the platform's deadline for this student. */
  platformLateMs?: number | undefined;
  status?: SubmissionStatus | undefined;
}

export interface UnreadColumn {
  name: string;
  cells: string[];
}

interface ForLab {
  lab: string;
  columns: readonly TimeColumn[];
}

export class RosterTimes {
  private readonly labNames: LabNames;
  private readonly extensions: readonly ForLab[];
  private readonly deadlines: readonly ForLab[];
  private readonly submissions: readonly ForLab[];
  private readonly status: StatusColumn | undefined;
  private readonly odd: OddDates;
  private readonly submittedColumns: readonly Column[];
  private readonly others: OtherReadings;
  private readonly remarksIn: ((row: Row) => string[]) | undefined;
  /** The rows to report, such as those whose cell has no effect, by heading. */
  private readonly noted = new Map<string, Set<string>>();
  private hasReadLocalTime = false;

  /** Submission times are read only if there is a deadline. @throws TableError */
  constructor(
    private readonly table: Table,
    private readonly options: TimeOptions,
  ) {
    const isDue = options.dueMs !== undefined;
    this.labNames = new LabNames(options.labs ?? { graded: [""], all: [] });
    this.odd = new OddDates(table);
    this.submittedColumns = this.labNames.gradedColumnsOf(table, "submitted");
    this.others = new OtherReadings(table, this.labNames, options);
    const general = table.columnsOf("extension").filter((column) => !this.labNames.isSpecial(column));
    this.extensions = isDue ? this.columnsOf("extension") : this.openColumns([{ lab: "", columns: general }]);
    this.deadlines = isDue ? this.deadlineColumns() : [];
    this.submissions = isDue ? this.columnsOf("submitted") : [];
    if (!isDue) return;
    this.status = StatusColumn.of(table, options);
    this.remarksIn = remarkFinder(table, this.others.unknown);
    this.checkSuspects("extension", this.extensions);
    this.checkSuspects("submitted", this.submissions);
    this.checkRemarks();
  }

  get columns(): Column[] {
    const all = [...this.extensions, ...this.deadlines, ...this.submissions];
    return [...all.flatMap(({ columns }) => columns), ...(this.status ? [this.status.times] : [])].map(
      ({ column }) => column,
    );
  }

  /** Whether a column that names no lab part has times, which then apply to whatever is graded. */
  get hasGeneral(): boolean {
    return (
      this.timeColumns().some((column) => !this.labNames.isSpecial(column) && this.table.hasCell(column, /[1-9]/)) ||
      this.status !== undefined
    );
  }

  private timeColumns(): Column[] {
    return this.table.columns.filter((column) => isForTimes(this.labNames.meaningOf(column)));
  }

  /**
   * Returns the time columns that weren't parsed (for example, because there is no deadline), with their cells from
   * `rows`.
   */
  unread(rows: readonly Row[]): UnreadColumn[] {
    const read = this.columns;
    const unread = this.timeColumns()
      .filter((column) => !read.includes(column))
      .map((column) => ({
        name: column.name,
        cells: rows.map((row) => this.table.peek(row, column).replace(NOTHING, "")),
      }));
    const cells = this.status === undefined ? statusExtensions(this.table, rows) : [];
    return cells.some((cell) => cell !== "") ? [...unread, { name: "status", cells }] : unread;
  }

  /** Call this after the last row. @returns notes about the time zone and about odd dates @throws RowError */
  end(): string[] {
    this.odd.refuseWrong();
    const noted = [...this.noted].map(([heading, rows]) => `${heading}: ${few([...rows], ROWS_SHOWN).join(", ")}.`);
    const qualifiers = this.columns.length > 0 ? this.others.qualifiers : [];
    const unread = qualifiers.map(
      ({ name }) => `${inQuotes(name)} isn't read: each time and extension counts as its own cell says.`,
    );
    return [...this.odd.notes, ...noted, ...unread];
  }

  /** Returns a sentence that names the time zone, if any time that was read has none. */
  get zoneNotes(): string[] {
    const { name } = this.options.zone ?? SystemZone.instance;
    return this.hasReadLocalTime ? [`Times without a zone are read in ${name}.`] : [];
  }

  of(row: Row): Times {
    const written = this.readCommonValue(row, this.extensions, (column) =>
      this.extensionIn(row, column, { isGranted: true }),
    );
    const granted = written ?? this.extensionInStatus(row);
    if (written !== undefined && this.status?.hasExtension(row)) this.noteUnused(row, this.status.times, OVERRIDDEN);
    const deadline = this.ownDeadlineIn(row, granted);
    const extension = this.laterOf(row, granted, deadline);
    const submittedAtMs = this.readCommonValue(row, this.submissions, (column) =>
      this.submittedIn(row, column, extension),
    );
    const platformLateMs = latenessIn(this.table, row);
    if (submittedAtMs !== undefined && platformLateMs !== undefined)
      this.compareLateness(row, submittedAtMs, submittedAtMs - platformLateMs, extension);
    const column = this.countingColumns(row, this.submittedColumns).at(0) ?? this.submittedColumns.at(0);
    const submittedText = column && this.table.peek(row, column);
    const times = { extension, submittedAtMs, submittedText, platformLateMs, status: statusIn(this.table, row) };
    const otherReadings = this.otherReadingsOf(row, extension, granted, deadline);
    const remarks = this.remarksIn?.(row) ?? [];
    return { ...times, ...(otherReadings.length > 0 && { otherReadings }), ...(remarks.length > 0 && { remarks }) };
  }

  /** Returns the columns whose cells count in a row. A lab part's own override the others. */
  private countingColumns(row: Row, columns: readonly Column[]): Column[] {
    const filled = columns.filter(
      (column) => !NOTHING.test(this.table.peek(row, column)) || this.isDenied(row, column),
    );
    const own = filled.filter((column) => this.labNames.isSpecial(column));
    return own.length > 0 ? own : filled;
  }

  /** @throws RowError if any of the cells is a spreadsheet error */
  private countingTimes(row: Row, all: readonly TimeColumn[]): TimeColumn[] {
    const filled = all.map(({ column }) => column).filter((column) => this.table.text(row, column) !== "");
    const counting = this.countingColumns(row, filled);
    return all.filter(({ column }) => counting.includes(column));
  }

  private cellIn(row: Row, [{ columns }]: readonly ForLab[]): TimeCell | undefined {
    const times = this.countingTimes(row, columns).at(0);
    return times && { column: times.column, text: this.table.peek(row, times.column), time: times.read(row) };
  }

  private otherReadingsOf(row: Row, extension: string, granted = "", deadline = ""): OtherReading[] {
    const { dueMs, zone, isBesideRoster } = this.options;
    if (dueMs === undefined) return [];
    const cells = { granted: this.cellIn(row, this.extensions), submitted: this.cellIn(row, this.submissions) };
    const readings = this.others.of(row, { dueMs, zone, extension, deadline, ...cells });
    if (deadline !== "" && this.deadlines[0].columns.some(({ column }) => row.cells.at(column.index)?.isStruck))
      readings.push({ source: "the line through its due date", extension: granted });
    const isUsual = deadline !== "" && this.deadlines[0].columns.some((column) => column.isUsual(row));
    if (!isBesideRoster || !isUsual) return readings;
    return [
      ...readings,
      { source: "your deadline, if the due date that most students have is no extension", extension: granted },
    ];
  }

  private ownDeadlineIn(row: Row, granted: string | undefined): string | undefined {
    // Beside an extension, the cell may be a remark such as "extended".
    const isRemark = ({ column }: TimeColumn): boolean =>
      granted !== undefined && !/\d/.test(this.table.peek(row, column));
    const isCommon = (column: TimeColumn): boolean => !!this.options.isBesideRoster && !column.extendedRows.has(row);
    return this.readCommonValue(row, this.deadlines, (column) =>
      isRemark(column) || isCommon(column) ? undefined : this.extensionIn(row, column, { isGranted: false }),
    );
  }

  /** Returns the later of an extension and the student's own deadline, because neither may take time away. */
  private laterOf(row: Row, granted: string | undefined, own: string | undefined): string {
    if (granted === undefined || this.deadlines.length === 0) return granted ?? own ?? "";
    const [grantedMs, ownMs] = [granted, own ?? granted].map((each) =>
      extendedTo(each, this.options.dueMs!, this.options.zone),
    );
    const unused = (ownMs > grantedMs ? this.extensions : this.deadlines).flatMap(({ columns }) => columns);
    for (const times of unused)
      this.noteUnused(row, times, ownMs > grantedMs ? "the student's due date is later" : OVERRIDDEN);
    return ownMs > grantedMs ? own! : granted;
  }

  private noteUnused(row: Row, { column }: TimeColumn, reason: string): void {
    if (NOTHING.test(this.table.peek(row, column))) return;
    this.noteRow(row, `${inQuotes(column.name)} has no effect where ${reason}`);
  }

  private noteRow(row: Row, heading: string): void {
    const person = personIn(this.table, row);
    const place = `row ${row.number}${person ? ` (${person.name || person.login || person.id})` : ""}`;
    this.noted.set(heading, (this.noted.get(heading) ?? new Set<string>()).add(place));
  }

  private compareLateness(row: Row, submittedAtMs: number, theirsMs: number, extension: string): void {
    const { dueMs, zone } = this.options;
    const ownMs = deadlineWith(extension, dueMs!, zone);
    const agrees =
      theirsMs === submittedAtMs ? submittedAtMs <= ownMs : [dueMs!, ownMs].some((ms) => isSameDeadline(ms, theirsMs));
    if (!agrees) this.noteRow(row, `${inQuotes(LATENESS)} shows that Gradescope has another deadline or an extension`);
  }

  /** Beside a roster, a due date counts only if it is a student's own, and so an extension. */
  private deadlineColumns(): ForLab[] {
    const all = this.columnsOf("deadline");
    const isUsable = ({ columns }: ForLab): boolean => columns.some((column) => column.extendedRows.size > 0);
    return !this.options.isBesideRoster || all.some(isUsable) ? all : [];
  }

  private columnsOf(meaning: Meaning): ForLab[] {
    return this.openColumns(this.labNames.columnsOf(this.table, meaning));
  }

  /** Creates the readers for each lab part's columns. Lab parts with identical columns share one entry. */
  private openColumns(all: readonly LabColumns[]): ForLab[] {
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
  private readCommonValue<T>(row: Row, labs: readonly ForLab[], read: (column: TimeColumn) => T): T | undefined {
    const values = labs.map(({ columns }) => this.valueIn(row, columns, read));
    const [first, ...others] = values.map((value) => (/^0 /.test(String(value)) ? undefined : value));
    const other = others.findIndex((value) => value !== first) + 1;
    if (other === 0) return values.at(0);
    const nameOf = ({ columns }: ForLab): string =>
      inQuotes((columns.find(({ column }) => this.labNames.isSpecial(column)) ?? columns[0]).column.name);
    throw new RowError(
      `row ${row.number}: ${nameOf(labs[0])} and ${nameOf(labs[other])} differ, but a grade has only one late penalty: grade these lab parts separately, for example with --labs ${labs[other].lab}`,
    );
  }

  /** Whether a lab part's own cell says that there is no extension. That is the same as 0 days. */
  private isDenied(row: Row, column: Column): boolean {
    const { labNames, table } = this;
    return (
      labNames.isSpecial(column) && labNames.meaningOf(column) === "extension" && DENIAL.test(table.text(row, column))
    );
  }

  /** Returns the row's value in these columns, of which a lab's own come first. @throws RowError if they differ */
  private valueIn<T>(row: Row, columns: readonly TimeColumn[], read: (column: TimeColumn) => T): T | undefined {
    const counting = this.countingTimes(row, columns);
    const values = counting.map(read);
    const other = values.findIndex((value) => value !== values[0]);
    if (other > 0) throw this.table.conflictAt(row, counting[other].column, counting[0].column);
    return values.at(0);
  }

  /**
   * @param isGranted true for a column of extensions; false for one of deadlines, which a platform fills in for every
   *   student
   */
  private extensionIn(row: Row, times: TimeColumn, { isGranted }: { isGranted: boolean }): string {
    const { column } = times;
    const { dueMs, zone } = this.options;
    const span = this.isDenied(row, column) ? "0 days" : spanFrom(this.table.text(row, column), column);
    if (span !== undefined) {
      if (dueMs !== undefined)
        this.odd.checkDistance(row, column, extendedTo(span, dueMs, zone) - dueMs, { isDate: false });
      return span;
    }
    const problem = OTHER_UNIT.test(column.name)
      ? "is in a unit that isn't supported: write days, hours or weeks, such as 2 hours"
      : "is neither a number of days nor a time such as 2026-12-07 23:59";
    const reading = this.timeIn(row, times, problem);
    // A spreadsheet appends `:00` to a typed time, so treat zero seconds as if the seconds were omitted.
    const deadline = deadlineOf({ ...reading, hasSeconds: reading.moment.second > 0 });
    const afterMs = deadline.toMillis() - (dueMs ?? deadline.toMillis());
    if (this.odd.checkDistance(row, column, afterMs) && afterMs < 0 && isGranted)
      this.odd.note(row, column, "is before the deadline, so it has no effect");
    if (afterMs < 0 && !isGranted) this.noteUnused(row, times, "it is earlier than the class's deadline");
    if (afterMs > 0 && !isGranted && !isSameDeadline(deadline.toMillis(), dueMs!))
      this.noteRow(
        row,
        `${inQuotes(column.name)} differs from the class's deadline, and moves it to ${timeInWords(deadline.toMillis(), zone)}`,
      );
    return deadline.toISO({ suppressMilliseconds: true })!;
  }

  /** @param otherwise the clause for a cell without a time @throws RowError */
  private timeIn(row: Row, times: TimeColumn, otherwise: string): TimeReading {
    const reading = times.read(row);
    if (reading === undefined) throw this.table.errorAt(row, times.column, otherwise);
    if (byWeekday(this.table.peek(row, times.column), reading) !== undefined)
      this.odd.note(row, times.column, "has another weekday than its date, which counts");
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
    const { dueMs, zone, nowMs = Infinity } = this.options;
    const daysLate = (at: DateTime): number | undefined =>
      latenessOf({ submittedAtMs: at.toMillis(), extension }, { ...this.options, percentADay: 0 })?.days;
    if (!hasTime && daysLate(moment.plus({ minutes: 1 })) !== daysLate(moment.set({ hour: 23, minute: 59 })))
      throw this.table.errorAt(row, times.column, "has no time of day, and the late days depend on it: add the time");
    // Don't warn about a time between the class deadline and the student's extended deadline.
    const atMs = moment.toMillis();
    const afterMs = atMs <= dueMs! ? atMs - dueMs! : Math.max(0, atMs - deadlineWith(extension, dueMs!, zone));
    if (this.odd.checkDistance(row, times.column, afterMs) && atMs > nowMs)
      this.odd.note(row, times.column, "is in the future");
    return (hasTime ? moment : moment.set({ hour: 12 })).toMillis();
  }

  /**
   * Rejects pairs such as `Extension (votes)` and `Extension (log)`, which may belong to two assignments. @throws
   * TableError
   */
  private checkRemarks(): void {
    const { labNames, table } = this;
    const isUnknown = (word: string): boolean =>
      !/^(date|until|time|local|number|of|or|new|due|calendar)$/i.test(word) && !unitIn([word]);
    const saysMore = ({ column, hasFormat }: TimeColumn): boolean =>
      !hasFormat && labNames.otherWordsIn(column).some(isUnknown);
    for (const { columns } of [...this.extensions, ...this.deadlines, ...this.submissions]) {
      const all = columns.map(({ column }) => column);
      labNames.checkOverrides(table, all, (column) => saysMore(columns[all.indexOf(column)]));
      if (this.options.labs !== undefined) for (const column of all) labNames.checkHeading(table, column);
    }
    const isLabelled = (times: TimeColumn): boolean => saysMore(times) && !labNames.isSpecial(times.column);
    const names = this.extensions[0].columns.filter(isLabelled).map(({ column }) => column.name);
    for (const { column } of this.extensions[0].columns.filter(saysMore)) {
      const reason = labNames.isSpecial(column) ? "names a graded lab part" : "names no lab part";
      for (const row of this.table.rows.filter((each) => /[1-9]/.test(this.table.peek(each, column))))
        this.noteRow(row, `${inQuotes(column.name)} ${reason}, so it counts for this assignment`);
    }
    const other = names.find((name) => keyOf(remarkIn(name)) !== keyOf(remarkIn(names[0])));
    if (other !== undefined)
      throw new TableError(
        `its columns ${inQuotes(names[0])} and ${inQuotes(other)} may be for two assignments: remove one, or name the lab part in each, as in "Extension (2A)"`,
      );
  }

  /**
   * Rejects an unrecognized column that looks relevant, because ignoring it would silently change grades. @throws
   * TableError
   */
  private checkSuspects(meaning: Suspicion, known: readonly ForLab[]): void {
    const isMissing = known.some(({ columns }) => columns.length === 0);
    const suspects = suspectsIn(this.table, this.labNames, meaning);
    const what = meaning === "extension" ? "extensions" : "submission times";
    for (const column of suspects.filter((each) => !this.labNames.isSpecial(each)))
      for (const row of rowsWithValue(this.table, column, meaning))
        this.noteRow(row, `${inQuotes(column.name)} may contain ${what}, but has no effect`);
    const suspect = suspects.find(
      (column) => this.labNames.isForGraded(column) || (isMissing && !isCommonDate(this.table, column)),
    );
    if (suspect === undefined) return;
    throw new TableError(
      `its column ${inQuotes(suspect.name)} may contain ${what}: name it "${meaning}" if it does, or else remove it`,
    );
  }
}
