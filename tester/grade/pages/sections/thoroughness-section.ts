/** The part of the class page that says how much the runs have seen of the programs that passed. */
import { escape, table } from "../../../report/markup";
import { unseenText, type Thoroughness } from "../../../run/thoroughness";
import type { Grade } from "../../result";
import { medianOf } from "../distribution";

const HEADS = ["passed", "runs", "situations", "met once", "new", "new, at most"];

/** A row for each lab part that somebody passed. A failure is certain, so only a pass needs an estimate. */
export function thoroughnessSection(grades: readonly Grade[]): string {
  const passed = grades.flatMap(({ labs }) => labs).filter(({ earned, points }) => earned === points);
  const rows = [...new Set(passed.map(({ lab }) => lab))].sort().flatMap((lab) => {
    const own = passed.flatMap((each) => (each.lab === lab && each.thoroughness) || []);
    return own.length === 0 ? [] : [rowOf(lab, own)];
  });
  if (rows.length === 0) return "";
  const heads = HEADS.map((title) => `<th class="number">${title}</th>`).join("");
  return `<section id="thoroughness">
<h2>How thorough a pass is</h2>
<p>A situation says who is up, who leads, who lags, and which messages are late. "New" estimates how many of the situations in one more run would be new. The figures are medians of the submissions with all points. They aren't the chance of a bug: <code>raftlab search</code> looks further.</p>
<div class="frame" tabindex="0" role="region" aria-label="Thoroughness">
${table('class="lines"', `<th>lab</th>${heads}`, rows)}
</div>
</section>`;
}

function rowOf(lab: string, all: readonly Thoroughness[]): string {
  const median = (field: keyof Thoroughness): number => medianOf(all.map((each) => each[field]))!;
  const counts = [all.length, median("runs"), median("situations"), median("once")].map(Math.round);
  const shares = [median("unseen"), Math.max(...all.map(({ unseen }) => unseen))].map(unseenText);
  const cells = [...counts, ...shares].map((each) => `<td class="number">${each}</td>`);
  return `<tr><td>${escape(lab.toUpperCase())}</td>${cells.join("")}</tr>`;
}
