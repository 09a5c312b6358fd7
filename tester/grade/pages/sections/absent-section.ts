/** The class page's list of students who handed in nothing. */
import { isolated, table } from "../../../report/markup";
import type { Student } from "../../roster/student";

const COLUMNS = ["name", "id", "login", "section"] as const;

/** Returns nothing if everybody handed in. A column that is empty for all of them is left out. */
export function absentSection(absent: readonly Student[]): string {
  if (absent.length === 0) return "";
  const columns = COLUMNS.filter((column) => absent.some((student) => student[column] !== ""));
  const head = columns.map((column) => `<th scope="col">${column}</th>`).join("");
  const rows = absent.map(
    (student) => `<tr>${columns.map((column) => `<td>${isolated(student[column])}</td>`).join("")}</tr>`,
  );
  return `<section id="absent">
<h2>Nothing handed in</h2>
<p>These students are in the roster and have no submission. They have no grade, and no figure on this page counts them.</p>
<div class="frame" tabindex="0" role="region" aria-label="Nothing handed in">
${table('class="lines"', head, rows)}
</div>
</section>`;
}
