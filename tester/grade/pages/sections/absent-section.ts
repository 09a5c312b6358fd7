/** The class report's list of students who submitted nothing. */
import { isolated, table } from "../../../report/markup";
import type { Student } from "../../student";

const COLUMNS = ["name", "id", "login", "section"] as const;

export function absentSection(absent: readonly Student[]): string {
  if (absent.length === 0) return "";
  const columns = COLUMNS.filter((column) => absent.some((student) => student[column] !== ""));
  const head = columns.map((column) => `<th scope="col">${column}</th>`).join("");
  const rows = absent.map(
    (student) => `<tr>${columns.map((column) => `<td>${isolated(student[column])}</td>`).join("")}</tr>`,
  );
  return `<section id="absent">
<h2>Students without a submission</h2>
<p>These students are on the roster but submitted nothing. They have no grade, and the statistics on this page leave them out.</p>
<div class="frame" tabindex="0" role="region" aria-label="Students without a submission">
${table('class="lines"', head, rows)}
</div>
</section>`;
}
