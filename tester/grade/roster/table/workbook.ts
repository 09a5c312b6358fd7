/** Reads the sheets of an Excel workbook, `.xlsx`. */
import { zipSync } from "fflate";
import type { Range, SheetJSWorkSheet } from "node-xlsx";
import { CELLS_MAX, TableError, tooManyCells, type CsvLayout, type Row, type TableSheet } from "./sheet";
import { tooLargeUnpacked, UNPACKED_BYTES_MAX, workbookParts } from "./workbook-parts";

/** The CSV layout for writing a gradebook that was read from a workbook. */
const LAYOUT: CsvLayout = { mark: "", separator: ",", lineEnd: "\n", closing: "\n" };

/** A cell as SheetJS returns it. */
interface CellValue {
  /** The cell's type: `z` has no value, and `e` is an error such as #N/A. */
  t: string;
  v?: string | number | boolean | Date;
  /** The formatted text. */
  w?: string;
  /** The formula. */
  f?: string;
}

export function workbookSheets(bytes: Uint8Array): TableSheet[] {
  // oxlint-disable-next-line typescript/no-require-imports -- it is large, and only a workbook needs it
  const { parse } = require("node-xlsx") as typeof import("node-xlsx");
  const sheets: SheetJSWorkSheet[] = [];
  // Capture each sheet and read its cells ourselves. The library would visit the whole range, which may have billions
  // of cells.
  const range = (sheet: SheetJSWorkSheet): string => {
    sheets.push(sheet);
    return "A1:A1";
  };
  try {
    const options = { range, dense: true, cellDates: true, UTC: true, sheetStubs: true, nodim: true };
    const names = parse(Buffer.from(zipSync(workbookParts(bytes), { level: 0 })), options).map(({ name }) => name);
    const size = new WorkbookSize();
    return sheets.map((sheet, i) => ({ name: names[i], rows: rowsOf(sheet, size), layout: LAYOUT }));
  } catch (error) {
    if (error instanceof TableError) throw error;
    throw new TableError(`it is a damaged workbook (${(error as Error).message}): save it again`);
  }
}

class WorkbookSize {
  private cells = 0;
  private chars = 0;

  add(cells: number, chars = 0): void {
    if ((this.cells += cells) > CELLS_MAX) throw tooManyCells();
    // A workbook stores a repeated string only once, so the total text of its cells can be much larger than the file.
    if ((this.chars += chars) > UNPACKED_BYTES_MAX) throw tooLargeUnpacked();
  }
}

function rowsOf(sheet: SheetJSWorkSheet, size: WorkbookSize): Row[] {
  // Both the rows and their cells are arrays with holes.
  const values = (sheet["!data"] ?? []) as CellValue[][];
  fillMerged(values, sheet["!merges"] ?? [], size);
  return Object.entries(values).map(([index, row]) => {
    size.add(row.length);
    const cells = Array.from(row, (value: CellValue | undefined) => ({
      text: value ? textOf(value) : "",
      quoted: false,
    }));
    for (const { text } of cells) size.add(0, text.length);
    return { number: Number(index) + 1, cells };
  });
}

/** A cell that spans several rows, such as a team's name, belongs to each of them. */
function fillMerged(values: CellValue[][], merges: readonly Range[], size: WorkbookSize): void {
  for (const { s: start, e: end } of merges) {
    const value = values.at(start.r)?.at(start.c);
    if (value === undefined) continue;
    const below = values.slice(start.r + 1, end.r + 1);
    size.add(below.length);
    below.forEach((row) => (row[start.c] = value));
  }
}

function textOf({ t: type, v: value, w: shown = "", f: formula }: CellValue): string {
  // A formula that was never computed must not look like an empty cell.
  if (type === "z" || value === undefined) return formula === undefined ? "" : `=${formula}`;
  if (type === "e") return shown || "#VALUE!";
  if (typeof value === "object") return timeOf(value, shown);
  // Keep the leading zeros that a format adds to a student id. Ignore any other format, because it may hide digits.
  return typeof value === "number" && /^0\d+$/.test(shown) && Number(shown) === value ? shown : String(value);
}

/**
 * Formats a date without a zone, since workbooks store none. A time of midnight is dropped, unless the cell displays
 * it.
 */
function timeOf(value: Date, shown: string): string {
  const text = new Date(Math.round(value.getTime() / 1_000) * 1_000).toISOString().slice(0, 19).replace("T", " ");
  return shown.includes(":") ? text : text.replace(" 00:00:00", "");
}
