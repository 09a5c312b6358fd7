/** Finds the unrecognized columns that seem to be about extensions or times, and what their cells would mean. */
import { zoneFrom } from "../../time/zone";
import { deadlineOf, clockReadingsOf } from "../../time/readings";
import { assignmentIn, keyOf } from "./columns";
import type { LabNames } from "./lab-columns";
import { inQuotes, type Row } from "./sheet";
import { spanFrom } from "./span";
import type { Column, Table } from "./table";
import type { Zone } from "luxon";
import { extendedTo } from "../../time/deadline";

const SUSPECT = {
  extension:
    /extens|extend|^ext(days?|hours?)?$|extra(time|day|hour)|deadline|duedate|grace|slipday|latedays?|verlanger|prolong|prorog|prorrog/,
  submitted: /submit|submiss|handedin|turnedin|timestamp|upload|abgabe|entrega|remis|^(date|time|datum|zeit)/,
};

const VALUE = { extension: /[1-9]/, submitted: /\d{4}|\d:\d\d|\d\/\d+\/\d/ };

export type Suspicion = keyof typeof SUSPECT;

export function suspectsIn(table: Table, names: LabNames, meaning: Suspicion): Column[] {
  return table.columns.filter(
    (column) =>
      names.meaningOf(column) === undefined &&
      assignmentIn(column.name) === undefined &&
      !/(score|points|grade|birth)\b/i.test(column.name) &&
      SUSPECT[meaning].test(keyOf(column.name)) &&
      table.hasCell(column, VALUE[meaning]),
  );
}

export function rowsWithValue(table: Table, column: Column, meaning: Suspicion): Row[] {
  const hasValue = (text: string): boolean =>
    /\d:\d\d|^\d+[-./]\d+[-./]\d/.test(text) || VALUE[meaning].test(spanFrom(text, column) ?? "");
  return table.rows.filter((row) => hasValue(table.peek(row, column)));
}

/** The same date in every row is the class's, such as a last day for late work. */
export function isCommonDate(table: Table, column: Column): boolean {
  const texts = new Set(table.rows.map((row) => table.peek(row, column)));
  return /deadline|duedate/.test(keyOf(column.name)) && texts.size === 1;
}

/** What a row would say if a cell that doesn't count were believed. */
export interface OtherReading {
  /** That cell, in words. */
  cell: string;
  extension?: string | undefined;
  submittedAtMs?: number | undefined;
}

/** The class's deadline, the cells that count in a row, and what they say. */
interface Counted {
  dueMs: number;
  extension: string;
  extensionText: string;
  submittedText: string;
  submittedAtMs: number | undefined;
  zone: Zone | undefined;
}

type Reader = (text: string, counted: Counted, column: Column) => Omit<OtherReading, "cell">[];

/** A shorter one takes nothing away. */
const asExtension: Reader = (text, { zone, dueMs, extension: own }, column) => {
  const isLonger = (other: string): boolean => extendedTo(other, dueMs, zone) > extendedTo(own, dueMs, zone);
  const dates = clockReadingsOf(text, zone).map((each) => deadlineOf(each).toISO()!);
  return [spanFrom(text, column) ?? dates]
    .flat()
    .filter(isLonger)
    .map((extension) => ({ extension }));
};

/** An earlier time may be that of a first attempt. */
const asLaterTime: Reader = (text, { zone, submittedAtMs = 0 }) => {
  const times = clockReadingsOf(text, zone).map(({ moment }) => moment.toMillis());
  return times.includes(submittedAtMs)
    ? []
    : times.filter((ms) => ms > submittedAtMs).map((ms) => ({ submittedAtMs: ms }));
};

const asApproval: Reader = (text) =>
  /^(n|no|not\b.*|false|0|denied|declined|rejected|refused|revoked|pending|nein|non)$/i.test(text)
    ? [{ extension: "" }]
    : [];

const asUnit: Reader = (text, { extensionText }, column) => [
  { extension: spanFrom(`${extensionText} ${text}`, column) },
];

const asZone: Reader = (text, { submittedText, submittedAtMs, zone }) => {
  const own = clockReadingsOf(submittedText, zone).find(({ moment }) => moment.toMillis() === submittedAtMs);
  const other = zoneFrom(text, zone);
  if (own === undefined || own.hasZone || other === undefined) return [];
  return [{ submittedAtMs: own.moment.setZone(other, { keepLocalTime: true }).toMillis() }];
};

/** The columns that qualify an extension or a time. */
const QUALIFIERS: readonly [RegExp, Reader][] = [
  [/^(extension)?(approved|approval|granted)$|^extensionstatus$/, asApproval],
  [/^(extension)?unit$/, asUnit],
  [/^(extension)?((time)?zone|tz)$/, asZone],
];

export function qualifiersIn({ columns }: Table): [Column, Reader][] {
  return QUALIFIERS.flatMap(([pattern, read]) =>
    columns.filter(({ name }) => pattern.test(keyOf(name))).map((column): [Column, Reader] => [column, read]),
  );
}

export function otherReadingFinder(table: Table, names: LabNames): (row: Row, counted: Counted) => OtherReading[] {
  const [extensions, times] = (["extension", "submitted"] as const).map((meaning) =>
    suspectsIn(table, names, meaning).filter((column) => !names.isSpecial(column)),
  );
  // A column such as "Date graded" or a form's "Timestamp" is about something else.
  const attempts = times.filter((column) => !extensions.includes(column) && /subm|upload/i.test(column.name));
  const readers = [
    ...extensions.filter((each) => !isCommonDate(table, each)).map((each): [Column, Reader] => [each, asExtension]),
    ...attempts.map((each): [Column, Reader] => [each, asLaterTime]),
    ...qualifiersIn(table),
  ];
  return (row, counted) =>
    readers.flatMap(([column, read]) => {
      const text = table.peek(row, column);
      const readings = text === "" ? [] : read(text, counted, column);
      return readings.map((each) => ({ ...each, cell: `the ignored column ${inQuotes(column.name)}` }));
    });
}
