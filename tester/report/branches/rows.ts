/** Arranges source lines into terminal rows. */
import type { RanLine } from "./lines-that-ran";
import { indentOf, isSameFunction } from "./ran-line";

/** The maximum number of columns before a row's source text. */
const MARGIN = 18;

export type Row = RanLine[];

export function textOf(row: Row): string {
  return row.map(({ text }) => text.trim().replaceAll("\t", " ")).join(" ");
}

function isLong(row: Row, width: number): boolean {
  return MARGIN + textOf(row).length > width;
}

/** Whether `line` can join `row`. Short adjacent lines can share a row if they form one statement or a run of simple ones. */
function mayJoin(row: Row, line: RanLine, width: number): boolean {
  const last = row.at(-1)!;
  const isPlain = [...row, line].every(
    ({ outcome, part, text }) => !outcome && part !== "head" && !text.includes("//"),
  );
  const isAlike = line.part === "continuation" || (indentOf(line) === indentOf(last) && /;\s*$/.test(last.text));
  return (
    isPlain && isAlike && line.line === last.line + 1 && isSameFunction(line, last) && !isLong([...row, line], width)
  );
}

export function rowsOf(lines: readonly RanLine[], width: number): Row[] {
  const rows: Row[] = [];
  for (const line of lines) {
    if (rows.length > 0 && mayJoin(rows.at(-1)!, line, width)) rows.at(-1)!.push(line);
    else rows.push([line]);
  }
  return rows;
}
