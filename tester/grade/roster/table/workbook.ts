/**
 * Reads the sheets of an Excel workbook, `.xlsx`. It first unpacks the file and checks its size, because the library
 * has no limits of its own.
 */
import { zipSync, Unzip, UnzipInflate } from "fflate";
import type { Range, SheetJSWorkSheet } from "node-xlsx";
import { CELLS_MAX, overLimit, TableError, type Cell, type CsvLayout, type Row, type TableSheet } from "./sheet";
import { sumBy } from "../../../base/sum";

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
    this.cells += cells;
    if (this.cells > CELLS_MAX) throw overLimit(CELLS_MAX, "cells");
    // A workbook stores a repeated string only once, so the total text of its cells can be much larger than the file.
    this.chars += chars;
    if (this.chars > UNPACKED_BYTES_MAX) throw tooLargeUnpacked();
  }
}

function rowsOf(sheet: SheetJSWorkSheet, size: WorkbookSize): Row[] {
  // Both the rows and their cells are arrays with holes.
  const values = (sheet["!data"] ?? []) as CellValue[][];
  fillMerged(values, sheet["!merges"] ?? [], size);
  return Object.entries(values).map(([index, row]) => {
    size.add(row.length);
    const cells = Array.from(row, cellOf);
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

function cellOf(value: CellValue | undefined): Cell {
  return { text: value ? formatCell(value) : "", quoted: false };
}

function formatCell({ t: type, v: value, w: shown = "", f: formula }: CellValue): string {
  // A formula that was never computed must not look like an empty cell.
  if (type === "z" || value === undefined) return formula === undefined ? "" : `=${formula}`;
  if (type === "e") return shown || "#VALUE!";
  if (typeof value === "object") return timeOf(value, shown);
  return typeof value === "number" ? numberText(value, shown.trim()) : String(value);
}

/** Any further digits are a formula's rounding error, as in 100 - 99.9. */
const DIGITS = 12;

/**
 * Returns a number's value, whatever its format rounds or hides. The format still gives the unit, as in `80%` or
 * `3 days`, and the spelling of an id, as in `007-1234`.
 */
function numberText(value: number, shown: string): string {
  const exactly = (number: number): string =>
    String(Number.isInteger(number) ? number : Number(number.toPrecision(DIGITS)));
  if (shown.includes("%")) return `${exactly(value * 100)}%`;
  if (/^[\p{L}\d][\p{L}\d -]*$/u.test(shown) && /\d/.test(shown) && Number(shown.replace(/\D/g, "")) === value)
    return shown;
  return exactly(value) + (/^[^\d]*[\d.,]+( ?\p{L}[\p{L} ]*)$/u.exec(shown)?.[1] ?? "");
}

/**
 * Formats a date without a zone, since workbooks store none. A time of midnight is dropped, unless the cell displays
 * it.
 */
function timeOf(value: Date, shown: string): string {
  // A duration is stored as a date soon after 1900 or 1904.
  if (value.getUTCFullYear() <= 1904 && shown !== "") return shown;
  const text = new Date(Math.round(value.getTime() / 1_000) * 1_000).toISOString().slice(0, 19).replace("T", " ");
  return shown.includes(":") ? text : text.replace(" 00:00:00", "");
}

const UNPACKED_BYTES_MAX = 32 * 2 ** 20;
const SHEETS_MAX = 200;
const PARTS_MAX = 10_000;
/** Excel's own limit on rows. */
const EXCEL_ROWS = 2 ** 20;
/**
 * The number of bytes to unpack at a time. It is small because a piece can grow a thousandfold before we check its
 * size.
 */
const PIECE_BYTES = 4_096;

function tooLargeUnpacked(): TableError {
  return overLimit(UNPACKED_BYTES_MAX / 2 ** 20, "MB when unpacked");
}

/**
 * Returns the parts (the files in the workbook's zip) that are needed to read its cells, keyed by path. @throws
 * TableError
 */
function workbookParts(bytes: Uint8Array): Record<string, Uint8Array> {
  const parts = unpackParts(bytes);
  if (!parts.has("xl/workbook.xml"))
    throw new TableError("it is neither CSV nor an Excel workbook: save it as .xlsx or as “CSV UTF-8”");
  checkSheets(parts.get("xl/workbook.xml")!, parts.get("xl/_rels/workbook.xml.rels") ?? "");
  if (sumBy([...parts.values()], cellsIn) > CELLS_MAX) throw overLimit(CELLS_MAX, "cells");
  const bytesOf = (xml: string): Uint8Array => new Uint8Array(Buffer.from(withoutRanges(xml), "latin1"));
  return Object.fromEntries([...parts].map(([name, xml]) => [name, bytesOf(xml)]));
}

/**
 * Returns each part as a Latin-1 string. It counts the unpacked bytes, because the sizes in a zip's headers may be
 * wrong.
 */
function unpackParts(bytes: Uint8Array): Map<string, string> {
  const parts = new Map<string, Uint8Array[]>();
  let unpackedBytes = 0;
  const unzip = new Unzip((file) => {
    const pieces: Uint8Array[] = [];
    parts.set(file.name, pieces);
    file.ondata = (error, piece) => {
      if (error !== null) throw error;
      pieces.push(piece);
      unpackedBytes += piece.length;
    };
    file.start();
  });
  unzip.register(UnzipInflate);
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
    unzip.push(bytes.subarray(at, at + PIECE_BYTES), at + PIECE_BYTES >= bytes.length);
    if (unpackedBytes > UNPACKED_BYTES_MAX) throw tooLargeUnpacked();
    if (parts.size > PARTS_MAX) throw overLimit(PARTS_MAX, "parts");
  }
  const texts = [...parts].filter(([name]) => /\.(xml|rels|vml)$/i.test(name));
  return new Map(texts.map(([name, pieces]) => [name, Buffer.concat(pieces).toString("latin1")]));
}

/** Limits the number of sheets. The library parses a part again for each sheet that refers to it. @throws TableError */
function checkSheets(workbook: string, relations: string): void {
  const ids = (workbook.match(/<(?:\w+:)?sheet\s[^<>]*>/g) ?? []).map((tag) => /\s\w+:id=["']([^"']*)/.exec(tag)?.[1]);
  if (ids.length > SHEETS_MAX) throw overLimit(SHEETS_MAX, "sheets");
  const targets = new Map(
    (relations.match(/<(?:\w+:)?Relationship\s[^<>]*>/g) ?? []).map((tag) => [
      /\sId=["']([^"']*)/.exec(tag)?.[1],
      /\sTarget=["'](?:\/?xl\/)?([^"']*)/.exec(tag)?.[1].toLowerCase(),
    ]),
  );
  const files = ids.flatMap((id) => targets.get(id) ?? []);
  if (new Set(files).size < files.length)
    throw new TableError("it is a damaged workbook (two sheets share the same internal file): save it again");
}

/** Counts a sheet's cells as if it were a CSV file: the empty cells before each row's last cell count too. */
function cellsIn(xml: string): number {
  let cells = 0;
  let column = 0;
  for (const [, name, attributes] of xml.matchAll(/<(?:\w+:)?(row|c)(?=[\s/>])([^<>]*)>/g)) {
    const [, letters = "", row = "0"] = /\sr=["']([A-Z]*)(\d*)/.exec(attributes) ?? [];
    if (Number(row) > EXCEL_ROWS) return Infinity;
    const named = [...letters].reduce((number, letter) => number * 26 + letter.charCodeAt(0) - 64, 0);
    const next = name === "row" ? 0 : named || column + 1;
    if (name === "c") cells += Math.max(1, next - column);
    column = next;
  }
  return cells;
}

/**
 * Removes hyperlinks and formula ranges, which the library would copy into every cell that they cover. We need only
 * values.
 */
function withoutRanges(xml: string): string {
  return xml
    .replace(/<(?:\w+:)?hyperlink\s[^<>]*>/g, "")
    .replace(/<((?:\w+:)?f)\s[^<>]*>/g, (tag, name) => (tag.endsWith("/>") ? `<${name}>?</${name}>` : `<${name}>`));
}
