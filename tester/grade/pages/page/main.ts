/** The class report's script: sorting, filtering, folding, the heat map, and expanding lists of names. */
import type { ClassData } from "../class-data";
import { HeatMap } from "./heat-map";
import { filterSubmissions, makeSortable } from "./tables";
import { enableMoreButtons } from "./names";
import { enableFolds } from "./folds";
import { enableFullScreen } from "./full-screen";

const data = JSON.parse(document.getElementById("data")!.textContent!) as ClassData;

for (const table of document.querySelectorAll<HTMLTableElement>("table.sortable")) makeSortable(table);
if (data.submissions.length > 0) filterSubmissions();
// The folds must open for printing before the heat map draws itself.
enableFolds();
if (data.tests.length > 0) new HeatMap(data);
enableMoreButtons(data);
enableFullScreen();

// On a phone, tables have no columns, so class.css shows each number with its heading.
for (const cell of document.querySelectorAll<HTMLTableCellElement>("td.number")) {
  const head = cell.closest("table")!.rows[0].cells[cell.cellIndex];
  cell.dataset.heading = (head.querySelector("button") ?? head).firstChild!.textContent!.trim();
}
