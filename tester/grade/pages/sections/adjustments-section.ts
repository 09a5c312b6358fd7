/** The class report's list of totals that the instructor adjusted. */
import { isolated, table } from "../../../report/markup";
import { hasTotal, type Grade } from "../../result";
import { nameLink, section } from "../markup";
import { sheetOf } from "../../sheet";
import { adjustmentInWords } from "../../../score/corrections";
import { headCells, scrollable } from "./section";

const HEAD = headCells(["submission", "before", "after", "why"], ["before", "after"]);

export function adjustmentsSection(grades: readonly Grade[]): string {
  const rows = grades.filter(({ adjustments }) => adjustments !== undefined).map(rowOf);
  if (rows.length === 0) return "";
  return section("adjustments", "Adjustments", scrollable("Adjustments", table('class="lines"', HEAD, rows)));
}

function rowOf(grade: Grade): string {
  const totals = [{ ...grade, adjustments: [] }, grade].map(
    (each) => `<td class="number">${hasTotal(each) ? sheetOf(each).earned : "?"}</td>`,
  );
  const why = grade.adjustments!.map((each) => isolated(adjustmentInWords(each))).join("<br>");
  return `<tr><td class="name">${nameLink(grade.submission)}</td>${totals.join("")}<td class="because">${why}</td></tr>`;
}
