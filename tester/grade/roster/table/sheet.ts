/**
 * The raw cells of a roster's or a gradebook's file, before the header row is identified, and the errors in reading
 * them.
 */

export interface Cell {
  readonly text: string;
  /** Whether the cell was quoted, so that a gradebook can be written back unchanged. */
  readonly quoted: boolean;
  /** Set if it is merged with the cell above, whose text it repeats. */
  readonly isRepeat?: true;
  /** If it is merged with a cell to its left, the index of that cell, which has the text. */
  readonly mergedWith?: number;
}

export interface Row {
  /** The row number, starting at 1. Empty rows are counted. */
  readonly number: number;
  readonly cells: readonly Cell[];
}

export interface CsvLayout {
  /** The byte order mark, or "". */
  readonly mark: string;
  readonly separator: string;
  readonly lineEnd: string;
  /** The text after the last row: a line ending, and possibly empty rows. */
  readonly closing: string;
}

export interface TableSheet {
  readonly rows: readonly Row[];
  readonly layout: CsvLayout;
  /**
   * The sheet's name, set only for a workbook. Only sheets without a name (CSV files) are checked for shifted cells.
   */
  readonly name?: string;
}

/** The maximum number of cells. A gradebook with 3,000 students and 300 assignments has fewer. */
export const CELLS_MAX = 1_000_000;

/** The maximum number of rows. Each row adds a student, and so a line to both grades.csv and the report. */
export const ROWS_MAX = 100_000;

/** The file isn't a table of the expected kind. The message is a clause that says what to do. */
export class TableError extends Error {
  override readonly name = "TableError";
}

/** A row or a cell is unreadable or ambiguous. The message starts with its location. */
export class RowError extends TableError {
  /** @param column the index of the cell, if the rest of its row can be read without it */
  constructor(
    message: string,
    readonly column?: number,
  ) {
    super(message);
  }
}

/** Reads a row without its unreadable cells. `problem` is the message for the first of them. @throws RowError */
export function readSkippingBadCells<T>(row: Row, read: (row: Row) => T): T & { problem?: string } {
  try {
    return read(row) as T & object;
  } catch (error) {
    if (!(error instanceof RowError) || !row.cells[error.column ?? NaN]?.text) throw error;
    const cells = row.cells.map((cell, i) => (i === error.column ? { text: "", quoted: false } : cell));
    return { ...readSkippingBadCells({ ...row, cells }, read), problem: error.message };
  }
}

/**
 * Rejects a table whose problems aren't confined to a few rows.
 *
 * @throws RowError if all rows have a problem, or if most rows do and there are at least three such rows
 */
export function checkMostRowsAreReadable(rows: readonly { problem?: string | undefined }[]): void {
  const problems = rows.flatMap(({ problem }) => problem ?? []);
  if (problems.length >= Math.min(rows.length, Math.max(3, (rows.length + 1) / 2)) && problems.length > 0)
    throw new RowError(problems[0]);
}

export function limitError(limit: number, what: string): TableError {
  return new TableError(`it exceeds the limit of ${limit.toLocaleString("en-US")} ${what}`);
}

/** Removes invisible characters, surrounding whitespace, and the `="…"` that keeps Excel from dropping zeros. */
export function cleanCell(text: string): string {
  return text
    .replace(/[\u200b\ufeff]/g, "")
    .replace(/[\u00a0\u202f]/g, " ")
    .trim()
    .replace(/^="(.*)"$/, "$1");
}

/** Returns the letters that a spreadsheet shows above a column: A for 0, AA for 26. */
export function columnLetters(column: number): string {
  return (column < 26 ? "" : columnLetters(Math.floor(column / 26) - 1)) + String.fromCharCode(65 + (column % 26));
}

const QUOTED_MAX = 60;

export function inQuotes(text: string): string {
  return `"${text.length > QUOTED_MAX ? `${text.slice(0, QUOTED_MAX)}…` : text}"`;
}

export function textsOf({ cells }: Row): string[] {
  return cells.map(({ text }) => cleanCell(text));
}
