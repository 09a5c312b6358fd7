/** The class report's list of students who submitted nothing. */
import { isolated, table } from "../../../report/markup";
import type { Student } from "../../student";
import { section } from "../markup";
import { scrollable, headCells } from "./section";

const COLUMNS = ["name", "id", "login", "section"] as const;

export function absentSection(absent: readonly Student[]): string {
  if (absent.length === 0) return "";
  const columns = COLUMNS.filter((column) => absent.some((student) => student[column] !== ""));

  const rows = absent.map(
    (student) => `<tr>${columns.map((column) => `<td>${isolated(student[column])}</td>`).join("")}</tr>`,
  );
  return section(
    "absent",
    "Students without a submission",
    "<p>These students are on the roster but submitted nothing. They have no grade, and the statistics on this page leave them out.</p>",
    scrollable("Students without a submission", table('class="lines"', headCells(columns), rows)),
  );
}
