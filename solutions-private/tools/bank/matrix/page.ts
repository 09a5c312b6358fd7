/** Renders a matrix as an HTML page: a grid of mutants and tests, followed by the terminal output. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../../tester/base/kit-root";
import { renderDocument, escape, escapeLines } from "../../../../tester/report/markup";
import { createPaint } from "../../../../tester/report/terminal/paint";
import { nameOfCell, type Cell } from "./cell";
import type { Column, Matrix, MutantRow } from "./matrix";
import { matrixText } from "./table";

export function matrixPage(matrix: Matrix, date: string): string {
  const style = readFileSync(join(kitRoot(), "solutions-private", "tools", "bank", "matrix", "page.css"), "utf8");
  const columns = matrix.scenarios.filter(({ mutants }) => mutants > 0);
  const heads = columns.map((column) => `<th title="${escape(column.title)}">${escape(nameOfCell(column))}</th>`);
  const body = `<h1>${matrix.totals.killed} of ${matrix.totals.owed} mutants were caught</h1>
<p>Each number shows how many seeds the test needed to kill the mutant. It is outlined if no other test killed that mutant.
A dot means that all runs passed. An empty cell means that the test didn't run. ${escape(date)}.</p>
<table><thead><tr><td></td>${heads.join("")}</tr></thead>
${matrix.mutants.map((row) => gridRow(row, columns)).join("\n")}
</table>
<pre>${escapeLines(matrixText(matrix, createPaint(false)))}</pre>`;
  return renderDocument({ title: "Kill matrix", style, body });
}

function gridRow({ name, sin, source, cells }: MutantRow, columns: readonly Column[]): string {
  const met = new Map(cells.map((cell) => [nameOfCell(cell), cell]));
  const kills = cells.filter(({ kill }) => kill !== undefined).length;
  const grid = columns.map((column) => gridCell(met.get(nameOfCell(column)), kills));
  return `<tr><th title="${escape(`${sin} ${source}`)}">${escape(name)}</th>${grid.join("")}</tr>`;
}

/** @param kills the number of tests that kill the cell's mutant */
function gridCell(cell: Cell | undefined, kills: number): string {
  if (cell === undefined) return "<td></td>";
  const { kill, runs } = cell;
  if (kill === undefined) return `<td title="${escape(`${nameOfCell(cell)}: passes ${runs} runs`)}">·</td>`;
  const title = `${nameOfCell(cell)}: ${kill.law} at seed ${kill.seed}, after ${kill.cpuMs.toFixed(0)} ms of CPU`;
  return `<td class="kill${kills === 1 ? " only" : ""}" title="${escape(title)}">${kill.number}</td>`;
}
