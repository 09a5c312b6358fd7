/**
 * Reads the sheets of an Excel workbook, `.xlsx`.
 *
 * node-xlsx is synchronous and CommonJS, and contains SheetJS 0.20. npm's xlsx is stuck at the vulnerable 0.18, and
 * exceljs and read-excel-file are asynchronous. node-xlsx is large, so only a workbook loads it.
 */
import { zipSync } from "fflate";
import type { Range, SheetJSWorkSheet } from "node-xlsx";
import { CELLS_MAX, limitError, TableError, type Cell, type CsvLayout, type Row, type TableSheet } from "./sheet";
import { unpackedSizeError, UNPACKED_BYTES_MAX, unpackWorkbook } from "./workbook-parts";
import { isZone } from "../../time/zone";

/** The CSV layout for writing a gradebook that was read from a workbook. */
const LAYOUT: CsvLayout = { mark: "", separator: ",", lineEnd: "\n", closing: "\n" };

/** A cell as SheetJS returns it. */
interface CellValue {
  /** The cell's type: `z` has no value, and `e` is an error such as #N/A. */
  t: string;
  v?: string | number | boolean | Date;
  /** The formatted text. */
  w?: string;
  /** The number format. */
  z?: string;
  /** The formula. */
  f?: string;
}

export function readWorkbookSheets(bytes: Uint8Array): TableSheet[] {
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
    const options = { range, dense: true, cellDates: true, cellNF: true, UTC: true, sheetStubs: true, nodim: true };
    const { files, isUncomputed } = unpackWorkbook(bytes);
    const names = parse(Buffer.from(zipSync(files, { level: 0 })), options).map(({ name }) => name);
    const size = new WorkbookSize();
    return sheets.map((sheet, i) => ({
      name: names[i],
      rows: readRows(sheet, size, isUncomputed),
      layout: LAYOUT,
    }));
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
    if (this.cells > CELLS_MAX) throw limitError(CELLS_MAX, "cells");
    // A workbook stores a repeated string only once, so the total text of its cells can be much larger than the file.
    this.chars += chars;
    if (this.chars > UNPACKED_BYTES_MAX) throw unpackedSizeError();
  }
}

function readRows(sheet: SheetJSWorkSheet, size: WorkbookSize, isUncomputed: boolean): Row[] {
  // Both the rows and their cells are arrays with holes.
  const values = (sheet["!data"] ?? []) as CellValue[][];
  const lacksResults = isUncomputed && !values.some((row) => row.some(({ f, v }) => f !== undefined && v));
  const rows = values.map((row) => {
    size.add(row.length);
    return Array.from(row, (value: CellValue = { t: "z" }): Cell => {
      const text = formatCell(lacksResults && value.f !== undefined && value.v === 0 ? { ...value, t: "z" } : value);
      size.add(0, text.length);
      return { text, quoted: false };
    });
  });
  for (const range of sheet["!merges"] ?? []) fillMerged(rows, range, size);
  return Object.entries(rows).map(([index, row]) => ({
    number: Number(index) + 1,
    cells: Array.from(row, (cell?: Cell) => cell ?? EMPTY),
  }));
}

const EMPTY: Cell = { text: "", quoted: false };

/** A merged cell, such as a team's name, belongs to each of its rows and columns. One in column A may be a title. */
function fillMerged(rows: Cell[][], { s: start, e: end }: Range, size: WorkbookSize): void {
  const cell = rows.at(start.r)?.at(start.c);
  if (cell === undefined) return;
  const last = start.c === 0 ? 0 : end.c;
  const covered = rows.slice(start.r, end.r + 1);
  size.add(covered.length);
  covered.forEach((row, i) => {
    size.add(Math.max(last + 1 - row.length, last - start.c), cell.text.length * (last - start.c + 1));
    if (i > 0) row[start.c] = { ...cell, isRepeat: true };
    for (let c = start.c + 1; c <= last; c++) row[c] = { ...row[start.c], text: "", mergedWith: start.c };
  });
}

function formatCell({ t: type, v: value, w: displayed = "", f: formula, z: format = "" }: CellValue): string {
  // A formula that was never computed must not look like an empty cell.
  if (type === "z" || value === undefined) return formula === undefined ? "" : `=${formula}`;
  if (type === "e") return displayed || "#VALUE!";
  if (typeof value === "object") return formatDateCell(value, displayed);
  if (typeof value !== "number") return String(value);
  // The library drops the text in a format such as `General" hours"`.
  const unit = /^General(["\\ ][^;]*)$/i.exec(format)?.[1].replace(/["\\]/g, "");
  if (unit !== undefined) return formatNumberCell(value, "") + unit;
  // A percent sign in quotes is only text, and doesn't scale the value.
  return /"%"|\\%/.test(format) ? `${formatNumberCell(value, "")}%` : formatNumberCell(value, displayed.trim());
}

/** Any further digits are a formula's rounding error, as in 100 - 99.9. */
const SIGNIFICANT_DIGITS = 12;

/**
 * Returns a number's value, whatever its format rounds or hides. The format still gives the unit, as in `80%` or
 * `3 days`, and the spelling of an id, as in `007-1234`.
 */
function formatNumberCell(value: number, displayed: string): string {
  const exactly = (number: number): string =>
    String(Number.isInteger(number) ? number : Number(number.toPrecision(SIGNIFICANT_DIGITS)));
  if (displayed.includes("%")) return `${exactly(value * 100)}%`;
  if (
    /^[\p{L}\d][\p{L}\d -]*$/u.test(displayed) &&
    /\d/.test(displayed) &&
    Number(displayed.replace(/\D/g, "")) === value
  )
    return displayed;
  return exactly(value) + (/^[^\d]*[\d.,]+( ?\p{L}[\p{L} ]*\.?)$/u.exec(displayed)?.[1] ?? "");
}

/** A time is stored as a fraction of a day, which may fall this far short of its second. */
const ROUNDING_MS = 100;

/** Formats a date. It has a zone, or a time of midnight, only if the cell displays that. */
function formatDateCell(value: Date, displayed: string): string {
  // A duration is stored as a date soon after 1900 or 1904.
  if (value.getUTCFullYear() <= 1904 && displayed !== "") return displayed;
  const text = new Date(value.getTime() + ROUNDING_MS).toISOString().slice(0, 19).replace("T", " ");
  const [, word = ""] = /[\d ]\(?([A-Z][A-Za-z]*(?:[+-][\d:]+)?)\)?$/.exec(displayed) ?? [];
  const zone = word !== "" && isZone(word) ? ` ${word}` : "";
  return (displayed.includes(":") ? text : text.replace(" 00:00:00", "")) + zone;
}
