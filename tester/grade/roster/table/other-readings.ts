/** Works out what a row would say if a cell that doesn't count were believed. Such a reading may withhold a grade. */
import type { Zone } from "luxon";
import { extendedTo } from "../../time/deadline";
import { byWeekday, clockReadingsOf, deadlineOf, type TimeReading } from "../../time/readings";
import { zoneFrom } from "../../time/zone";
import { assignmentIn, keyOf } from "./columns";
import type { LabNames } from "./lab-columns";
import { inQuotes, lettersOf, TableError, textsOf, type Row } from "./sheet";
import { spanFrom } from "./span";
import type { Column, Table } from "./table";
import { TimeColumn, type TimeOptions } from "./time-column";
import { suspectsIn } from "./unread-columns";

export interface OtherReading {
  /** The cell that doesn't count, in words. */
  source: string;
  extension?: string | undefined;
  submittedAtMs?: number | undefined;
}

/** What counts in a row. */
interface Counted {
  dueMs: number;
  zone: Zone | undefined;
  extension: string;
  /** Her own due date, or "". */
  deadline: string;
  granted: TimeCell | undefined;
  submitted: TimeCell | undefined;
}

export interface TimeCell {
  column: Column;
  text: string;
  time?: TimeReading | undefined;
}

type Reader = (cell: TimeCell, counted: Counted) => Omit<OtherReading, "source">;

function extensionUntil(time: TimeReading | undefined): string | undefined {
  return time && deadlineOf(time).toISO()!;
}

/** A shorter one takes nothing away. */
const asExtension: Reader = ({ column, text, time }, { extension: own, dueMs, zone }) => {
  const extension = spanFrom(text, column) ?? extensionUntil(time) ?? own;
  return extendedTo(extension, dueMs, zone) > extendedTo(own, dueMs, zone) ? { extension } : {};
};

/** An earlier time may be that of a first attempt. */
const asAttempt: Reader = ({ time }, { submitted }) => {
  const submittedAtMs = time?.moment.toMillis() ?? 0;
  return submittedAtMs > (submitted?.time?.moment.toMillis() ?? 0) ? { submittedAtMs } : {};
};

const APPROVAL = /^(extension)?(approved|approval|granted)$|^extensionstatus$/;
const REFUSAL = /^(n|no|not\b.*|false|0|denied|declined|rejected|refused|revoked|pending|nein|non)$/i;

const DECISION = /(status|state|decision|outcome|result|notes?|comments?|remarks?|^extension|^request|^)$/;

/** Whether an ignored cell says that its row shouldn't count. A denied appeal cancels only the points it asked for. */
export function isRefusal({ name }: Pick<Column, "name">, text: string, { givesPoints = false } = {}): boolean {
  if (!givesPoints && /regrade|appeal/i.test(name)) return false;
  if (APPROVAL.test(keyOf(name))) return REFUSAL.test(text);
  return DECISION.test(keyOf(name)) && /^(extension )?(denied|declined|rejected|refused|revoked)$/i.test(text);
}

const asApproval: Reader = ({ text }, { granted, deadline }) =>
  granted && REFUSAL.test(text) ? { extension: deadline } : {};

const asUnit: Reader = ({ column, text }, { granted }) => ({
  extension: granted && spanFrom(`${granted.text} ${text}`, column),
});

const asZone: Reader = ({ column, text }, { granted, submitted, zone }) => {
  const other = zoneFrom(text, zone);
  const moved = ({ time }: Partial<TimeCell> = {}): TimeReading | undefined =>
    time && other && !time.hasZone
      ? { ...time, moment: time.moment.setZone(other, { keepLocalTime: true }) }
      : undefined;
  const extension = extensionUntil(moved(granted));
  return /extension/i.test(column.name)
    ? { extension }
    : { extension, submittedAtMs: moved(submitted)?.moment.toMillis() };
};

/** Any other cell may refuse an extension, or complete its neighbor with a unit or a time of day. */
const asRemark: Reader = (cell, counted) => {
  const { column, text } = cell;
  const { granted, submitted, deadline } = counted;
  if (granted && isRefusal(column, text)) return { extension: deadline };
  if (granted?.column.index === column.index - 1) return text.length > 1 ? asUnit(cell, counted) : {};
  if (submitted?.column.index !== column.index - 1 || submitted.time?.moment.toFormat("HH:mm") !== "00:00") return {};
  const { moment } = submitted.time;
  const whole = clockReadingsOf(`${moment.toISODate()} ${text}`, moment.zone).find(({ hasTime }) => hasTime);
  return { submittedAtMs: whole?.moment.toMillis() };
};

/** The columns that qualify an extension or a time. */
const QUALIFIERS: readonly [RegExp, Reader][] = [
  [APPROVAL, asApproval],
  [/^(extension)?unit$/, asUnit],
  [/^(extension)?((time)?zone|tz)$/, asZone],
];

/** Matches the columns that only keep count of days. */
const TALLY = /remain|left|balance|available|total(?!exten)|^latedays?$/;

const TITLES_MAX = 50;
const CLOCK = /\d:\d\d|\d ?[ap]m\b|midnight|noon/i;
const ZONE = /\b([A-Z]\w{1,20}\/\w+|[A-Z]\w{0,2}[A-Z]([+-]\d+)?)\b/g;

interface Title {
  cell: TimeCell;
  read: Reader;
}

/** A title's zone or unit may qualify every row, unless it belongs to a time in that title. */
function titlesIn({ skipped }: Table): Title[] {
  const lines = [...new Set(skipped.map((row) => textsOf(row).filter(Boolean).join(" ")))].slice(0, TITLES_MAX);
  return lines.flatMap((name) => {
    const column = { index: -1, name, meaning: undefined };
    const zone =
      CLOCK.test(name) || !/time|zone|date|zeit/i.test(name)
        ? undefined
        : name.match(ZONE)?.find((word) => zoneFrom(word));
    const unit = /extension/i.test(name) && /\bin (hours|days|weeks)\b/i.exec(name)?.[1];
    return [
      ...(zone ? [{ cell: { column, text: zone }, read: asZone }] : []),
      ...(unit ? [{ cell: { column, text: unit }, read: asUnit }] : []),
    ];
  });
}

export class OtherReadings {
  readonly qualifiers: Column[] = [];
  private readonly titles: readonly Title[];
  private readonly readers = new Map<Column, Reader>();
  private readonly times = new Map<Column, TimeColumn | undefined>();

  constructor(
    private readonly table: Table,
    names: LabNames,
    options: TimeOptions,
  ) {
    this.titles = titlesIn(table);
    const extensions = suspectsIn(table, names, "extension");
    // A column such as "Date graded", or a form's "Timestamp", is about something else.
    const attempts = suspectsIn(table, names, "submitted").filter(({ name }) => /subm|upload/i.test(name));
    for (const column of table.columns.filter((each) => !names.isSpecial(each) || names.isForGraded(each))) {
      const key = keyOf(names.withoutLabs(column.name));
      const qualifier = QUALIFIERS.find(([pattern]) => pattern.test(key))?.[1];
      const read = qualifier ?? (extensions.includes(column) ? asExtension : attempts.includes(column) && asAttempt);
      if (!read && names.meaningOf(column) === undefined && !assignmentIn(column.name))
        this.readers.set(column, asRemark);
      if (!read || TALLY.test(key)) continue;
      this.readers.set(column, read);
      if (qualifier) this.qualifiers.push(column);
      else
        this.times.set(
          column,
          ifReadable(() => new TimeColumn(table, column, options)),
        );
    }
  }

  /** The columns that may hold free text. */
  get unknown(): Column[] {
    return [...this.readers].flatMap(([column, read]) => (read === asRemark || read === asExtension ? column : []));
  }

  of(row: Row, counted: Counted): OtherReading[] {
    const all = [...this.readers].map(([column, read]): OtherReading => {
      const times = this.times.get(column);
      // A date that most students have is the class's, such as a last day for late work.
      const text =
        /deadline|due|end(s|$)|until/i.test(column.name) && times?.isUsual(row) ? "" : this.table.peek(row, column);
      const time = this.times.has(column)
        ? (ifReadable(() => times?.read(row)) ?? nearestReading(text, counted))
        : undefined;
      const cell = { column, text, time };
      return {
        source: `the ignored column ${column.name ? inQuotes(column.name) : lettersOf(column.index)}`,
        ...(cell.text !== "" && read(cell, counted)),
      };
    });
    for (const { cell, read } of this.titles)
      all.push({ source: `the line ${inQuotes(cell.column.name)}`, ...read(cell, counted) });
    const { column, text = "", time } = counted.granted ?? {};
    if (column && row.cells[column.index].isStruck)
      all.push({ source: "the line through its extension", extension: counted.deadline });
    all.push({ source: "its extension's weekday", extension: extensionUntil(time && byWeekday(text, time)) });
    return all.filter(({ extension, submittedAtMs }) => (extension ?? submittedAtMs) !== undefined);
  }
}

function nearestReading(text: string, { dueMs, zone }: Counted): TimeReading | undefined {
  const distance = ({ moment }: TimeReading): number => Math.abs(moment.toMillis() - dueMs);
  return clockReadingsOf(text, zone)
    .sort((a, b) => distance(a) - distance(b))
    .at(0);
}

/** A column that doesn't count may hold anything. */
function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof TableError) return undefined;
    throw error;
  }
}
