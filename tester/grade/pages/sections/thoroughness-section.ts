/**
 * The class report's estimate of how thoroughly the passing submissions were tested. It is hidden until a link is
 * clicked.
 */
import { escape, table } from "../../../report/markup";
import { formatUnseen, type Thoroughness } from "../../../run/thoroughness";
import type { Grade } from "../../result";
import { medianOf } from "../../../base/median";
import { cell, headCells, scrollable, tableRow } from "./section";
import { section } from "../markup";
import { labsIn } from "../../../course/choose-tests";

const EXPLANATION =
  "<p>An abstract state is a summary of the cluster’s state: which servers are up, which one leads, which ones lag, and which messages are late. “New” estimates what share of the next run’s states would be seen for the first time. The numbers are medians over the submissions with full points. They don’t give the probability of a bug. To test further, use <code>raftlab search</code>.</p>";

const HEADS = ["submissions", "runs", "abstract states", "seen once", "new (median)", "new (highest)"];

/**
 * Shows a row for each lab part that someone passed. Only passes matter here, because a failure has already proved a
 * bug.
 */
export function thoroughnessSection(grades: readonly Grade[]): string {
  const passed = grades.flatMap(({ labs }) => labs).filter(({ earned, points }) => earned === points);
  const rows = labsIn(passed)
    .sort()
    .flatMap((lab) => {
      const own = passed.flatMap((each) => (each.lab === lab && each.thoroughness) || []);
      return own.length === 0 ? [] : [rowOf(lab, own)];
    });
  if (rows.length === 0) return "";
  const link = '<p class="aside"><a href="#thoroughness">How thoroughly were the passing submissions tested?</a></p>';
  const numbers = scrollable("Thoroughness", table('class="lines"', headCells(["lab", ...HEADS], HEADS), rows));
  return `${link}\n${section("thoroughness", "How thoroughly the passing submissions were tested", EXPLANATION, numbers)}`;
}

function rowOf(lab: string, all: readonly Thoroughness[]): string {
  const median = (field: keyof Thoroughness): number => medianOf(all.map((each) => each[field]))!;
  const counts = [all.length, median("runs"), median("situations"), median("once")].map(Math.round);
  const shares = [median("unseen"), Math.max(...all.map(({ unseen }) => unseen))].map(formatUnseen);
  const cells = [...counts, ...shares].map((each) => cell(each, "number"));
  return tableRow(cell(escape(lab.toUpperCase())), ...cells);
}
