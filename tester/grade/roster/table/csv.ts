/** Reads and writes CSV with any separator and any line endings. */
import { CsvError, parse, type Options } from "csv-parse/sync";
import {
  CELLS_MAX,
  limitError,
  RowError,
  ROWS_MAX,
  type Cell,
  type CsvLayout,
  type Row,
  type TableSheet,
} from "./sheet";

/** Semicolons come from locales with a decimal comma, tabs from Excel's "Unicode Text", and bars from databases. */
const SEPARATORS = [",", ";", "\t", "|"];

/**
 * A file may mix these line endings. The one with two carriage returns occurs in files that were converted to CRLF
 * twice.
 */
const LINE_ENDS = ["\r\r\n", "\r\n", "\n", "\r"];

/** Matches the line with which Excel declares the separator, such as `sep=;`. */
const SEPARATOR_LINE = /^"?sep=(.)"?[,;\t]*(?:\r*\n|\r)/i;

/** The number of characters at the start of the file that are used to detect the separator. */
const SAMPLE_CHARS = 65_536;

/** Ways to parse quotes, strictest first: standard, with surrounding spaces, and with quotes inside a cell. */
const QUOTINGS: readonly Options[] = [{}, { trim: true }, { trim: true, relax_quotes: true }];

/**
 * Parses CSV text.
 *
 * @param scoreOf rates how much a row looks like the header; the separator that gives the best row wins
 * @throws TableError
 */
export function parseCsv(text: string, scoreOf: (cells: readonly string[]) => number): TableSheet {
  const mark = text.startsWith("\uFEFF") ? "\uFEFF" : "";
  const [line = "", named] = SEPARATOR_LINE.exec(text.slice(mark.length)) ?? [];
  const whole = text.slice(mark.length + line.length);
  const separator = named ?? detectSeparator(whole, scoreOf);
  const body = withoutEmptyEnd(whole, separator);
  checkSize(body, separator);
  const lineEnd = /\r*\n|\r/.exec(whole.replace(/"[^"]*"/g, ""))?.[0] ?? "\n";
  const layout = {
    mark,
    separator,
    lineEnd,
    closing: whole.slice(body.length).replace(/(?<=[\r\n])[^\r\n\x1a][^]*/, ""),
  };
  return { rows: parseRows(body, separator, line === "" ? 1 : 2), layout };
}

function detectSeparator(text: string, scoreOf: (cells: readonly string[]) => number): string {
  const lines = text.slice(0, SAMPLE_CHARS).split(/[\r\n]+/);
  const best = (measure: (cells: string[]) => number): number[] =>
    SEPARATORS.map((separator) => Math.max(...lines.map((line) => measure(line.split(separator)))));
  // Two separators can score the same, as with the header `name,,,`. Prefer the one that gives more cells.
  const scores = best((cells) => (scoreOf(cells) === 0 ? 0 : scoreOf(cells) * SAMPLE_CHARS + cells.length));
  const chosen = Math.max(...scores) > 0 ? scores : best((cells) => cells.length);
  return SEPARATORS[chosen.indexOf(Math.max(...chosen))];
}

/** Removes trailing empty rows. A spreadsheet may write a million of them. */
function withoutEmptyEnd(text: string, separator: string): string {
  let end = text.length;
  for (let at = text.length - 1; at >= 0 && `\r\n\x1a${separator}`.includes(text[at]); at--)
    if (text[at] !== separator) end = at;
  return text.slice(0, end);
}

function checkSize(text: string, separator: string): void {
  let cells = 1;
  for (let at = 0; at < text.length; at++)
    if (text[at] === separator || text[at] === "\n" || (text[at] === "\r" && text[at + 1] !== "\n")) cells++;
  if (cells > CELLS_MAX) throw limitError(CELLS_MAX, "cells");
}

function parseRows(text: string, delimiter: string, firstNumber: number): Row[] {
  const cast = (value: string, { quoting }: { quoting: boolean }): Cell => ({ text: value, quoted: quoting });
  const options = { delimiter, record_delimiter: LINE_ENDS, relax_column_count: true, cast, to: ROWS_MAX + 1 };
  let rowsRead = 0;
  for (const quoting of QUOTINGS) {
    try {
      // The library's types don't reflect that `cast` returns cells.
      const records = parse(text, { ...options, ...quoting }) as unknown as Cell[][];
      if (records.length > ROWS_MAX) throw limitError(ROWS_MAX, "rows");
      return records.map((cells, i) => ({ number: firstNumber + i, cells }));
    } catch (error) {
      if (!(error instanceof CsvError)) throw error;
      rowsRead = error.records as number;
    }
  }
  throw new RowError(`row ${firstNumber + rowsRead}: a cell has an opening quotation mark but no closing one`);
}

/**
 * Formats rows as CSV in the original file's layout. A cell is quoted if it was quoted before, or if it needs to be.
 */
export function formatCsv(
  rows: readonly (readonly Cell[])[],
  { mark, separator, lineEnd, closing }: CsvLayout,
): string {
  const formatCell = ({ text, quoted }: Cell): string =>
    quoted || text.includes(separator) || /["\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  return mark + rows.map((cells) => cells.map(formatCell).join(separator)).join(lineEnd) + closing;
}
