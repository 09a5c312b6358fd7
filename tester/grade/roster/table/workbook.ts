/** Reads the sheets of an Excel workbook, `.xlsx`. */
import { Unzip, UnzipInflate, zipSync } from "fflate";
import type { Range, SheetJSWorkSheet } from "node-xlsx";
import { CELLS_MAX, TableError, tooManyCells, type Layout, type Row, type Sheet } from "./sheet";

/** Most bytes of a workbook's parts when they are unpacked. */
const UNPACKED_BYTES_MAX = 32 * 2 ** 20;
/** We unpack this much at a time. It can grow a thousandfold before we count it. */
const PIECE_BYTES = 4_096;

/** A gradebook that came as a workbook is written like this. */
const LAYOUT: Layout = { mark: "", separator: ",", lineEnd: "\n", closing: "\n" };

/** A cell, as SheetJS gives it. */
interface Value {
  /** `z` is a cell without a value, and `e` an error such as #N/A. */
  t: string;
  v?: string | number | boolean | Date;
  /** What the spreadsheet shows. */
  w?: string;
  /** The formula. */
  f?: string;
}

/** @throws TableError */
export function workbookSheets(bytes: Uint8Array): Sheet[] {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- it is large, and only a workbook needs it
  const { parse } = require("node-xlsx") as typeof import("node-xlsx");
  const sheets: SheetJSWorkSheet[] = [];
  // We take each sheet's own cells. The library would walk the whole range, which may have billions of empty ones.
  const range = (sheet: SheetJSWorkSheet): string => {
    sheets.push(sheet);
    return "A1:A1";
  };
  try {
    const options = { range, dense: true, cellDates: true, UTC: true, sheetStubs: true, nodim: true };
    const names = parse(Buffer.from(zipSync(partsOf(bytes), { level: 0 })), options).map(({ name }) => name);
    return sheets.map((sheet, i) => ({ name: names[i], rows: rowsOf(sheet), layout: LAYOUT }));
  } catch (error) {
    if (error instanceof TableError) throw error;
    throw new TableError(`it is a damaged workbook (${(error as Error).message}): save it again`);
  }
}

/** Unpacks the parts and counts their bytes, because the sizes that a zip states may be wrong. */
function partsOf(bytes: Uint8Array): Record<string, Uint8Array> {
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
    if (unpackedBytes > UNPACKED_BYTES_MAX)
      throw new TableError(`it unpacks to more than ${UNPACKED_BYTES_MAX / 2 ** 20} MB, which is the limit`);
  }
  if (!parts.has("xl/workbook.xml"))
    throw new TableError("it is neither CSV nor an Excel workbook: save it as .xlsx or as “CSV UTF-8”");
  return Object.fromEntries([...parts].map(([name, pieces]) => [name, new Uint8Array(Buffer.concat(pieces))]));
}

function rowsOf(sheet: SheetJSWorkSheet): Row[] {
  // Both the rows and their cells are arrays with holes.
  const values = (sheet["!data"] ?? []) as Value[][];
  if (values.reduce((cells, row) => cells + row.length, 0) > CELLS_MAX) throw tooManyCells();
  fillMerged(values, sheet["!merges"] ?? []);
  return values.flatMap((row, i) => ({
    number: i + 1,
    cells: Array.from(row, (value: Value | undefined) => ({ text: value ? textOf(value) : "", quoted: false })),
  }));
}

/** A cell that spans several rows, such as a team's name, belongs to each of them. */
function fillMerged(values: Value[][], merges: readonly Range[]): void {
  let filled = 0;
  for (const { s: start, e: end } of merges) {
    const value = values.at(start.r)?.at(start.c);
    if (value === undefined) continue;
    const below = values.slice(start.r + 1, end.r + 1);
    filled += below.length * (start.c + 1);
    if (filled > CELLS_MAX) throw tooManyCells();
    below.forEach((row) => (row[start.c] = value));
  }
}

function textOf({ t: type, v: value, w: shown = "", f: formula }: Value): string {
  // A formula that was never computed isn't an empty cell.
  if (type === "z" || value === undefined) return formula === undefined ? "" : `=${formula}`;
  if (type === "e") return shown || "#VALUE!";
  if (typeof value === "object") return timeOf(value, shown);
  // A student's number may be shown with zeros in front. Any other format may hide digits.
  return typeof value === "number" && /^0\d+$/.test(shown) && Number(shown) === value ? shown : String(value);
}

/** A workbook has no time zones. Midnight is a day without a time, unless the cell shows the time. */
function timeOf(value: Date, shown: string): string {
  const text = new Date(Math.round(value.getTime() / 1_000) * 1_000).toISOString().slice(0, 19).replace("T", " ");
  return shown.includes(":") ? text : text.replace(" 00:00:00", "");
}
