/** Finds the unrecognized columns that seem to be about extensions or times. */
import { assignmentIn, keyOf } from "./columns";
import type { LabNames } from "./lab-columns";
import { inQuotes, lettersOf, type Row } from "./sheet";
import { spanFrom } from "./span";
import type { Column, Table } from "./table";

const SUSPECT = {
  extension:
    /extens|extend|extenti|^ext(days?|hours?)?$|extra(time|day|hour)|deadline|duedate|grace|slipday|latedays?|verlanger|prolong|prorog|prorrog/,
  submitted: /submit|submiss|handedin|turnedin|timestamp|upload|abgabe|entrega|remis|^(date|time|datum|zeit)/,
};

const VALUE = { extension: /[1-9]/, submitted: /\d{4}|\d:\d\d|\d\/\d+\/\d/ };

const BLANK = /^([-–—]*|0|n|no|none|nein|keine|null|nan|false|n\/?a)$/i;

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

/**
 * Returns a function that quotes what sets a row apart: its comments, and its cells in those of these columns that at
 * least half of the class leaves blank. No list of headers could cover all the ways to note an exception.
 */
export function remarkFinder(table: Table, columns: readonly Column[]): (row: Row) => string[] {
  const isFilled = (row: Row, column: Column): boolean => !BLANK.test(table.peek(row, column));
  const sparse = columns.filter(
    (column) => table.rows.filter((row) => isFilled(row, column)).length <= Math.ceil(table.rows.length / 2),
  );
  const quote = (row: Row, column: Column): string =>
    `${inQuotes(table.peek(row, column))} in column ${column.name ? inQuotes(column.name) : lettersOf(column.index)}`;
  return (row) => [
    ...sparse.filter((column) => isFilled(row, column)).map((column) => quote(row, column)),
    ...row.cells.flatMap(({ comment }) => (comment ? `the comment ${inQuotes(comment)}` : [])),
  ];
}
