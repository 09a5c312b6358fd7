/**
 * Rejects a roster or a gradebook in which a row or a cell isn't where the header says, because its values would be
 * lost.
 */
import { counted } from "../../../base/text/counted";
import { IDENTITY, type Meaning } from "./columns";
import { RowError, textsOf, type Row, type TableSheet } from "./sheet";

interface Layout {
  sheet: TableSheet;
  header: Row;
  columns: readonly { index: number; name: string; meaning: Meaning | undefined }[];
  rows: readonly Row[];
  skipped: readonly Row[];
}

/**
 * Checks the table's layout.
 *
 * @param shifted collects the errors of rows with shifted cells by row number, which are otherwise thrown
 * @throws RowError
 */
export function checkLayout(table: Layout, shifted?: Map<number, RowError>): void {
  checkTitles(table);
  // Only CSV has separators and quotation marks to get wrong.
  if (table.sheet.name !== undefined) return;
  // Without a map to collect the errors in, the first one is thrown.
  for (const [row, error] of findShiftedRows(table)) if (!shifted?.set(row.number, error)) throw error;
  for (const row of table.rows) checkQuotes(table, row);
}

export function rowAboveHeaderError({ number }: Row): RowError {
  return new RowError(`row ${number} looks like a student's, but is above the header: move it down, or remove it`);
}

/** `ada2` and `grace7` have the same shape, and so do `Ada Lovelace` and `Grace B. Hopper`. */
function shapeOf(text = ""): string {
  return text
    .replace(/^\p{Lu}\D* \p{Lu}[^\d:]*$/u, "Aa Aa")
    .replace(/\p{Lu}+/gu, "A")
    .replace(/\p{Ll}+/gu, "a")
    .replace(/\d/g, "9");
}

/** Matches an id or a login. A title may have a year, or any capitalized word. */
const HANDLE = /^\p{Ll}|^(?!20\d\d$)\d{3}|\d{5}|@/u;

/** Sorting a table can move students above its header. Their names, ids and logins look like the others'. */
function checkTitles({ header, columns, rows, skipped }: Layout): void {
  const identity = columns.filter(({ meaning }) => meaning !== undefined && IDENTITY.includes(meaning));
  const shapesIn = (row: Row): string => identity.map(({ index }) => shapeOf(textsOf(row).at(index))).join();
  const titles = skipped.filter((row) => row.number < header.number && textsOf(row).filter(Boolean).length > 1);
  const usual = new Set(titles.length === 0 ? [] : rows.map(shapesIn));
  const hasHandle = (row: Row): boolean => identity.some(({ index }) => HANDLE.test(textsOf(row).at(index) ?? ""));
  const stray = titles.find((row) => hasHandle(row) && usual.has(shapesIn(row)));
  if (stray !== undefined) throw rowAboveHeaderError(stray);
}

/** Detects an unquoted separator in a cell, which shifts all later cells of the row to the right. */
function* findShiftedRows({ sheet, columns, rows }: Layout): Generator<[Row, RowError]> {
  const { separator } = sheet.layout;
  const width = columns.map(({ name }) => name !== "").lastIndexOf(true) + 1;
  // If every row has an extra cell, assume a trailing separator. But a leading space suggests an unquoted name:
  // `Quill, Ada`.
  const isEven = rows.every(({ cells }) => cells.length === rows[0].cells.length);
  for (const row of rows) {
    const texts = textsOf(row);
    const isLong = texts.length > columns.length;
    const isSuspect = isLong && (!isEven || row.cells.some(({ text }) => /^ \S/.test(text)));
    if (isSuspect || texts.slice(width).some(Boolean)) {
      const counts = `${counted(texts.length, "cell")} instead of ${width}`;
      const advice = `put quotes around any cell that contains ${JSON.stringify(separator)}, or give the column a name`;
      yield [row, new RowError(`row ${row.number} has more cells than the header (${counts}): ${advice}`)];
    }
    // A row that was read as a single cell may use another separator than the header does.
    const other = [",", ";", "\t"].find((each) => texts[0].split(each).length >= width);
    if (width > 1 && texts.length === 1 && !row.cells[0].quoted && other !== undefined) {
      const separators = `${JSON.stringify(other)}, but the header uses ${JSON.stringify(separator)}`;
      yield [row, new RowError(`row ${row.number} separates its cells with ${separators}: use one separator`)];
    }
  }
}

/** Two lone quotation marks, such as ditto marks, turn everything between them into one cell. */
function checkQuotes({ sheet, columns }: Layout, row: Row): void {
  const { separator } = sheet.layout;
  const isBorder = (char = " "): boolean => `\r\n${separator}`.includes(char);
  const isBetweenCells = (text: string): boolean =>
    [text.at(0), text.at(-1)].every(isBorder) && (text.startsWith(separator) || text.endsWith(separator));
  const holdsRow = (text: string): boolean =>
    /[\r\n]/.test(text) && text.split(separator).length >= Math.max(2, columns.length);
  if (row.cells.some(({ text }) => isBetweenCells(text) && holdsRow(text)))
    throw new RowError(
      `row ${row.number} has a lone quotation mark, which hides the next row: write the value instead`,
    );
}
