/** The class report's lists of lab parts and tests that have no regular result, with the reason for each. */
import { groupBy } from "../../../base/group-by";
import { counted } from "../../../base/text/counted";
import { escape, table } from "../../../report/markup";
import { problemLine } from "../../../report/problems";
import { dependsOnMachine } from "../../execute/repetition";
import type { Grade, LabGrade } from "../../result";
import { nameLink, section } from "../markup";
import { headCells } from "./section";

interface LeftOutLine {
  submission: string;
  what: string;
  because: string;
}

/** A list with more rows than this starts collapsed. */
const OPEN_MAX = 20;

const RETRY = "Run the same command again to retry.";

export function leftOutSection(grades: readonly Grade[]): string {
  const lists = [
    list("No grade yet: an entry of the download is open", "Settle it, and grade again.", linesOf(grades, "open")),
    list("No grade: raftlab can’t test the lab part", "Grading again won’t help.", linesOf(grades, "unsupported")),
    list("No grade yet: the machine or the kit had an error", RETRY, linesOf(grades, "fault")),
    list("No grade yet: a test has no verdict", RETRY, unknownOf(grades)),
    list("Not repeatable: the same run gave two different results", "These tests earn 0 points.", notedOf(grades)),
    list("Rejected: no test could run", "These lab parts earn 0 points.", linesOf(grades, "rejected")),
    list("Not run: an earlier lab part failed", "These lab parts earn 0 points.", linesOf(grades, "not-run")),
  ].filter((markup) => markup !== "");
  return lists.length === 0 ? "" : section("left-out", "Why some results are missing", ...lists);
}

/** Returns a row for each submission's lab parts with this status. Parts with the same reason share a row. */
function linesOf(grades: readonly Grade[], status: LabGrade["status"] | "unsupported" | "open"): LeftOutLine[] {
  return grades.flatMap(({ submission, labs }) => {
    const own = labs.filter(
      (each) => (each.isOpen ? "open" : each.isUnsupported ? "unsupported" : each.status) === status,
    );
    return [...groupBy(own, reasonOf)].map(([because, same]) => ({
      submission,
      what: same.map(({ lab }) => lab).join(" "),
      because,
    }));
  });
}

function reasonOf({ because = "", problems }: LabGrade): string {
  if (problems.length === 0) return because;
  const more = problems.length === 1 ? "" : ` (and ${problems.length - 1} more)`;
  return `${because} ${problemLine(problems[0])}${more}`;
}

function unknownOf(grades: readonly Grade[]): LeftOutLine[] {
  return grades.flatMap(({ submission, labs }) =>
    labs.flatMap(({ lab, tests }) =>
      tests
        .filter(({ verdict }) => verdict === "unknown")
        .map(({ scenario, reason = "" }) => ({ submission, what: `${lab}/${scenario}`, because: reason })),
    ),
  );
}

/** Returns a row for each lab part with tests that gave a different result when they were repeated. */
function notedOf(grades: readonly Grade[]): LeftOutLine[] {
  return grades.flatMap(({ submission, labs }) =>
    labs.flatMap(({ lab, tests }) => {
      const noted = tests.filter(dependsOnMachine);
      if (noted.length === 0) return [];
      const because = noted.map(({ scenario, failure }) => failure?.token ?? `${lab}/${scenario}`).join(", ");
      return [{ submission, what: lab, because }];
    }),
  );
}

function list(title: string, consequence: string, lines: readonly LeftOutLine[]): string {
  if (lines.length === 0) return "";
  const rows = lines.map(
    ({ submission, what, because }) =>
      `<tr><td class="name">${nameLink(submission)}</td><td>${escape(what)}</td><td class="because">${escape(because)}</td></tr>`,
  );
  const submissions = new Set(lines.map(({ submission }) => submission)).size;
  return `<details${lines.length <= OPEN_MAX ? " open" : ""}>
<summary><b>${title}</b> <span class="counts">${counted(submissions, "submission")}. ${consequence}</span></summary>
${table('class="lines"', headCells(["submission", "lab or test", "why"]), rows)}
</details>`;
}
