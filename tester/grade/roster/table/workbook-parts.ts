/** Unpacks an Excel workbook and checks its size, because the library has no limits of its own. */
import { Unzip, UnzipInflate } from "fflate";
import { sumBy } from "../../../base/sum";
import { CELLS_MAX, limitError, TableError } from "./sheet";

export const UNPACKED_BYTES_MAX = 32 * 2 ** 20;
const SHEETS_MAX = 200;
const PARTS_MAX = 10_000;
/** Excel's own limit on rows. */
const EXCEL_ROWS = 2 ** 20;
/**
 * The number of bytes to unpack at a time. It is small because a piece can grow a thousandfold before we check its
 * size.
 */
const PIECE_BYTES = 4_096;

export function unpackedSizeError(): TableError {
  return limitError(UNPACKED_BYTES_MAX / 2 ** 20, "MB when unpacked");
}

interface WorkbookParts {
  /** The files in the workbook's zip that are needed to read its cells, by path. */
  files: Record<string, Uint8Array>;
  /** A library that can't compute formulas stores 0, and asks Excel to compute them when it opens the file. */
  isUncomputed: boolean;
}

/** @throws TableError */
export function unpackWorkbook(bytes: Uint8Array): WorkbookParts {
  const parts = unpackParts(bytes);
  if (!parts.has("xl/workbook.xml"))
    throw new TableError("it is neither CSV nor an Excel workbook: save it as .xlsx or as “CSV UTF-8”");
  checkSheets(parts.get("xl/workbook.xml")!, parts.get("xl/_rels/workbook.xml.rels") ?? "");
  if (sumBy([...parts.values()], countCells) > CELLS_MAX) throw limitError(CELLS_MAX, "cells");
  const bytesOf = (xml: string): Uint8Array =>
    new Uint8Array(Buffer.from(separateMarkedDigits(withoutRanges(xml)), "latin1"));
  return {
    files: Object.fromEntries([...parts].map(([name, xml]) => [name, bytesOf(xml)])),
    isUncomputed: parts.get("xl/workbook.xml")!.includes('fullCalcOnLoad="1"'),
  };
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
    if (unpackedBytes > UNPACKED_BYTES_MAX) throw unpackedSizeError();
    if (parts.size > PARTS_MAX) throw limitError(PARTS_MAX, "parts");
  }
  const texts = [...parts].filter(([name]) => /\.(xml|rels|vml)$/i.test(name));
  return new Map(texts.map(([name, pieces]) => [name, Buffer.concat(pieces).toString("latin1")]));
}

/** Limits the number of sheets. The library parses a part again for each sheet that refers to it. @throws TableError */
function checkSheets(workbook: string, relations: string): void {
  const ids = (workbook.match(/<(?:\w+:)?sheet\s[^<>]*>/g) ?? []).map((tag) => /\s\w+:id=["']([^"']*)/.exec(tag)?.[1]);
  if (ids.length > SHEETS_MAX) throw limitError(SHEETS_MAX, "sheets");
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
function countCells(xml: string): number {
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

/** Matches the font of text that is struck through, raised or lowered. */
const MARKED = /<(\w+:)?(strike\b(?!\s+val=["'](0|false))|vertAlign\s+val=["']su)/;

/** Puts a `|` between a marked digit and a plain one. Otherwise, a struck 3 before a 5 would read as 35. */
function separateMarkedDigits(xml: string): string {
  // Each fourth piece is a run of text, and nothing lies between two runs of one cell.
  const pieces = xml.split(/(<\/?(?:\w+:)?r>)/);
  const isAtBorder = (run: string, i: number): boolean =>
    i % 4 === 2 && pieces[i - 2] === "" && /\d</.test(pieces[i - 4]) && MARKED.test(run) !== MARKED.test(pieces[i - 4]);
  return pieces.map((piece, i) => (isAtBorder(piece, i) ? piece.replace(/>(?=\d)/, ">|") : piece)).join("");
}
