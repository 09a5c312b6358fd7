/**
 * A roster or a gradebook as a table with named columns. It finds the header below any title rows, and rejects rows
 * whose cells may have shifted.
 */
import { without } from "../../../base/lists";
import { getOrInsert } from "../../../base/get-or-insert";
import { listFew } from "../../../base/text/few";
import { parseCanvasAssignment, IDENTITY, keyOf, lookUpColumnName, type Column, type Meaning } from "./columns";
import { parseCsv } from "./csv";
import {
  CELLS_MAX,
  cleanCell,
  inQuotes,
  columnLetters,
  limitError,
  RowError,
  ROWS_MAX,
  TableError,
  textsOf,
  type Row,
  type TableSheet,
} from "./sheet";
import { listUnder } from "../../listener";
import { checkLayout } from "./layout";
import type { Platform } from "../../platforms/platform";
import { platformOfTable } from "../../platforms/platforms";

/** The text of a CSV file, or the sheets of a workbook. */
export type TableSource = string | readonly TableSheet[];

export type { Column };

/** The number of rows at the top that are searched for the header. */
const TOP_ROWS = 50;
const COLUMNS_SHOWN = 30;

/** The maximum length of a cell whose value is used. */
const VALUE_CHARS_MAX = 5_000;

/** Matches the text that a spreadsheet writes for a failed formula. */
const FAILED_FORMULA = /^#(N\/A|NV|#+|[A-Z/0]+[!?])$/;

/** A line below the students, such as `Total: 31` or `31 students`. */
const FOOTER = /^(#|(total|sum|summe|gesamt|count|generated|exported|printed|end of)\b|\d+ (students|rows|records)\b)/i;

/** Matches the label of a row that sums up others. */
const TOTALS = /^((sub)?totals?|summe|average):?$/i;

function isEmpty(row: Row): boolean {
  return textsOf(row).every((text) => text === "");
}

/** Counts the known column names in a row. Returns 0 unless one of them identifies a student. */
function scoreAsHeader(texts: readonly string[], named: readonly string[]): number {
  const names = texts.map((text) => cleanCell(text).replace(/^"|"$/g, ""));
  const meanings = names.map((name) => (named.includes(keyOf(name)) ? "id" : lookUpColumnName(name)?.meaning));
  const known = meanings.filter((meaning) => meaning !== undefined);
  return known.some((meaning) => IDENTITY.includes(meaning)) ? known.length : 0;
}

/** Returns the row with the most known column names. The first row wins a tie. */
function findHeader({ rows }: TableSheet, named: readonly string[]): Row | undefined {
  const top = rows.slice(0, TOP_ROWS);
  const scores = top.map((row) => scoreAsHeader(textsOf(row), named));
  const best = Math.max(0, ...scores);
  return best === 0 ? undefined : top[scores.indexOf(best)];
}

/** A workbook may have cells to the right of its header. In CSV, those are shifted. */
function columnNamesOf({ name, rows }: TableSheet, header: Row): string[] {
  const names = textsOf(header);
  const below = name === undefined ? [] : rows.filter(({ number }) => number > header.number);
  const length = below.reduce((widest, row) => Math.max(widest, textsOf(row).findLastIndex(Boolean) + 1), names.length);
  return Array.from({ length }, (_, i) => names.at(i) ?? "");
}

/** Whether two columns hold the same kind of value, even if for different lab parts. */
function areAlike(one: Column, other: Column): boolean {
  const kindOf = ({ name, meaning }: Column): string => {
    const bare = name.replace(/(lab[ _-]?)?\d+([a-z](?![a-z]))?/gi, " ");
    return meaning ?? (parseCanvasAssignment(name) ? "grade" : (lookUpColumnName(bare)?.meaning ?? keyOf(bare)));
  };
  return other.name !== "" && kindOf(one) === kindOf(other);
}

/** Returns the first few names, each in quotes. */
export function quotedList(names: readonly string[]): string {
  return listFew(names.map(inQuotes), COLUMNS_SHOWN);
}

function missingHeaderError(sheets: readonly TableSheet[]): TableError {
  const top = sheets.flatMap(({ rows }) => rows.slice(0, TOP_ROWS)).map((row) => textsOf(row).filter(Boolean));
  const widest = top.reduce((best, texts) => (texts.length > best.length ? texts : best), []);
  if (widest.length === 0) return new TableError("it has no students in it");
  return new TableError(`it has no column "name", "id" or "login"; its columns are ${quotedList(widest)}`);
}

export class Table {
  readonly sheet: TableSheet;
  readonly header: Row;
  readonly columns: readonly Column[];
  /** The rows below the header, without empty rows, footers and repeated headers. */
  readonly rows: readonly Row[];
  /** The titles, footers and repeated headers. */
  readonly skipped: readonly Row[];
  /** The platform whose table this is. */
  readonly platform: Platform;
  private readonly otherSheets: readonly TableSheet[];
  private readonly byMeaning = new Map<Meaning, Column[]>();

  /**
   * @param named additional column names that identify the header
   * @param shifted collects the errors of shifted cells by their rows' numbers, which are otherwise thrown
   * @throws TableError
   */
  constructor(source: TableSource, named: readonly string[] = [], shifted?: Map<number, RowError>) {
    const keys = named.map(keyOf).filter(Boolean);
    const sheets = typeof source === "string" ? [parseCsv(source, (cells) => scoreAsHeader(cells, keys))] : source;
    const tables = sheets.filter((sheet) => findHeader(sheet, keys) !== undefined);
    if (tables.length === 0) throw missingHeaderError(sheets);
    if (tables.length > 1) {
      const names = quotedList(tables.map(({ name = "" }) => name));
      throw new TableError(`several of its sheets have students (${names}): save the right one as a separate file`);
    }
    this.sheet = tables[0];
    this.otherSheets = sheets.filter((sheet) => sheet !== this.sheet && !sheet.rows.every(isEmpty));
    this.header = findHeader(this.sheet, keys)!;
    this.columns = columnNamesOf(this.sheet, this.header).map((name, index) => ({
      index,
      name,
      meaning: lookUpColumnName(name)?.meaning,
    }));
    const filled = this.sheet.rows.filter((row) => row !== this.header && !isEmpty(row));
    if (filled.length > ROWS_MAX) throw limitError(ROWS_MAX, "rows");
    // Short rows count as if they were as wide as the header, because each column is looked up in each row.
    if (this.columns.length * filled.length > CELLS_MAX) throw limitError(CELLS_MAX, "cells");
    this.skipped = filled.filter((row) => this.isSkipped(row));
    this.rows = without(filled, this.skipped);
    this.platform = platformOfTable(this);
    checkLayout(this, shifted);
  }

  /** Returns the columns with this meaning, in order of priority. */
  columnsOf(meaning: Meaning): readonly Column[] {
    return getOrInsert(this.byMeaning, meaning, () =>
      this.columns
        .filter((column) => column.meaning === meaning)
        .sort((a, b) => lookUpColumnName(a.name)!.rank - lookUpColumnName(b.name)!.rank),
    );
  }

  /** @throws TableError unless exactly one column has this name */
  columnNamed(columnName: string): Column {
    const found = this.columns.filter(({ name }) => name !== "" && keyOf(name) === keyOf(columnName));
    if (found.length === 1) return found[0];
    if (found.length > 1)
      throw new TableError(`it has ${found.length} columns named ${inQuotes(columnName)}: remove all but one`);
    const names = quotedList(this.columns.map(({ name }) => name).filter(Boolean));
    throw new TableError(`it has no column ${inQuotes(columnName)}; its columns are ${names}`);
  }

  /** From now on, exactly these columns have this meaning, in this order of priority. */
  useColumns(meaning: Meaning, columns: Column[]): void {
    this.byMeaning.set(meaning, columns);
  }

  /** Returns a cell's text without validating it. A merged cell counts in each column of the same meaning. */
  peek({ cells, number }: Row, column: Column): string {
    const first = cells.at(column.index)?.mergedWith;
    const isShared = first !== undefined && (number < this.header.number || areAlike(this.columns[first], column));
    return cleanCell(cells.at(isShared ? first : column.index)?.text ?? "");
  }

  /** Whether any cell of a column matches. */
  hasCell(column: Column, pattern: RegExp): boolean {
    return this.rows.some((row) => pattern.test(this.peek(row, column)));
  }

  /** Returns a cell's text after validating it. @throws RowError if it is a spreadsheet error or is too long */
  text(row: Row, column: Column): string {
    const text = this.peek(row, column);
    if (FAILED_FORMULA.test(text)) throw this.errorAt(row, column, "is a spreadsheet error: enter the value instead");
    if (text.length > VALUE_CHARS_MAX)
      throw this.errorAt(row, column, `exceeds the limit of ${VALUE_CHARS_MAX} characters`);
    return text;
  }

  /**
   * Returns the row's first nonempty value with this meaning.
   *
   * @throws RowError if two columns with the same name differ
   */
  value(row: Row, meaning: Meaning): string {
    return this.valueIn(row, this.columnsOf(meaning));
  }

  /** Like {@link value}, for the given columns. */
  valueIn(row: Row, columns: readonly Column[]): string {
    const [first, ...others] = columns.filter((column) => this.text(row, column) !== "");
    if (first === undefined) return "";
    const text = this.text(row, first);
    const twin = others.find((other) => keyOf(other.name) === keyOf(first.name) && this.text(row, other) !== text);
    if (twin !== undefined) throw this.conflictAt(row, twin, first);
    return text;
  }

  /**
   * Returns a message that locates and quotes a cell.
   *
   * @param clause the words that follow the cell's text
   */
  describeCell(row: Row, column: Column, clause: string): string {
    const place = `cell ${columnLetters(column.index)}${row.number} (${inQuotes(column.name)})`;
    return `${place}: ${inQuotes(this.peek(row, column))} ${clause}`;
  }

  errorAt(row: Row, column: Column, clause: string): RowError {
    return new RowError(this.describeCell(row, column, clause), column.index);
  }

  /** Returns the error for two cells of a row that contradict each other. */
  conflictAt(row: Row, column: Column, other: Column): RowError {
    const cell = `${inQuotes(this.peek(row, other))} in cell ${columnLetters(other.index)}${row.number}`;
    return this.errorAt(row, column, `differs from ${cell}: keep only one of the two`);
  }

  /** Returns sentences that report which columns were used and what was ignored. */
  summary(used: readonly Column[]): string[] {
    const nameOf = ({ name, index }: Column): string => name || `column ${columnLetters(index)}`;
    const hasContent = (column: Column): boolean => column.name !== "" || this.hasCell(column, /./s);
    const isUsed = new Set(used);
    const usedColumns = this.columns.filter((column) => isUsed.has(column));
    const ignored = this.columns.filter((column) => !isUsed.has(column) && hasContent(column));
    const sheet = this.sheet.name === undefined ? "" : ` of the sheet ${inQuotes(this.sheet.name)}`;
    const skipped = this.skipped.map((row) => textsOf(row).filter(Boolean).join(", "));
    const sheets = this.otherSheets.map(({ name = "" }) => name);
    return [
      `Columns used${sheet}: ${quotedList(usedColumns.map(nameOf))}.`,
      ...listUnder("Columns ignored", quotedList(ignored.map(nameOf))),
      ...listUnder("Rows skipped", quotedList(skipped)),
      ...listUnder('Sheets ignored, because they have no column "name", "id" or "login"', quotedList(sheets)),
    ];
  }

  private isSkipped(row: Row): boolean {
    if (row.number < this.header.number) return true;
    const texts = textsOf(row);
    if (this.columns.every(({ name, index }) => name.toLowerCase() === (texts[index] ?? "").toLowerCase())) return true;
    // Skip a line of dashes and a row of totals.
    if (/^[-=_*`~ ]+$/.test(texts.join("")) || TOTALS.test(texts[0])) return true;
    const isAlone = this.columns.length > 1 && texts.filter(Boolean).length === 1;
    return isAlone && FOOTER.test(texts[0]) && !FAILED_FORMULA.test(texts[0]);
  }
}
