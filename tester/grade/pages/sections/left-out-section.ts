/**
 * The class report's lists of what it has no regular result for: lab parts and tests, with the reason for each;
 * students who submitted nothing; and goals that a passing test didn't reach, so that a bug there went unnoticed.
 */
import { groupsBy } from "../../../base/lists";
import { displayStatusOf } from "../../hand-graded";
import { counted } from "../../../base/text/counted";
import { escape, isolate, table } from "../../../report/markup";
import { problemLine } from "../../../report/problems";
import type { Grade, LabGrade } from "../../result";
import { nameLink, section, nameMarkup } from "../markup";
import { cell, headCells, scrollable, tableRow } from "./section";
import { STUDENT_COLUMNS, type Student } from "../../student";

type Reason = [what: string, because: string];

/** A list with more rows than this starts collapsed. */
const OPEN_MAX = 20;

const RETRY = "Run the same command again to retry.";

const LISTS: readonly [title: string, consequence: string, reasonsIn: (grade: Grade) => Reason[]][] = [
  ["No grade yet: an entry of the download is open", "Settle it, and grade again.", withStatus("open")],
  ["No grade: raftlab can’t test the lab part", "Grading again won’t help.", withStatus("unsupported")],
  ["No grade yet: the machine or the kit had an error", RETRY, withStatus("fault")],
  ["No grade yet: a test has no verdict", RETRY, ({ labs }) => labs.flatMap(unknownIn)],
  [
    "Not repeatable: the same run gave two different results",
    "These tests earn 0 points.",
    ({ labs }) => labs.flatMap(unrepeatableIn),
  ],
  ["Rejected: no test could run", "These lab parts earn 0 points.", withStatus("rejected")],
  ["Not run: an earlier lab part failed", "These lab parts earn 0 points.", withStatus("not-run")],
];

export function leftOutSection(grades: readonly Grade[]): string {
  const lists = LISTS.map((each) => renderReasonList(grades, each)).filter((markup) => markup !== "");
  return lists.length === 0 ? "" : section("left-out", "Why some results are missing", ...lists);
}

/** Returns a row for a submission's lab parts with this status. Parts with the same reason share a row. */
function withStatus(status: LabGrade["status"] | "unsupported" | "open") {
  return ({ labs }: Grade): Reason[] => {
    const own = labs.filter(
      (each) => (each.isOpen ? "open" : each.isUnsupported ? "unsupported" : displayStatusOf(each)) === status,
    );
    return [...Map.groupBy(own, reasonOf)].map(([because, same]) => [same.map(({ lab }) => lab).join(" "), because]);
  };
}

function reasonOf({ because = "", problems }: LabGrade): string {
  if (problems.length === 0) return because;
  const more = problems.length === 1 ? "" : ` (and ${problems.length - 1} more)`;
  return `${because} ${problemLine(problems[0])}${more}`;
}

function unknownIn({ lab, tests }: LabGrade): Reason[] {
  const unknown = tests.filter(({ verdict }) => verdict === "unknown");
  return unknown.map(({ scenario, reason = "" }) => [`${lab}/${scenario}`, reason]);
}

/** Returns one row for the tests that gave a different result when they were repeated. */
function unrepeatableIn({ lab, tests }: LabGrade): Reason[] {
  const runs = tests
    .filter((test) => test.isUnrepeatable)
    .map(({ scenario, failure }) => failure?.token ?? `${lab}/${scenario}`);
  return runs.length === 0 ? [] : [[lab, runs.join(", ")]];
}

function renderReasonList(grades: readonly Grade[], [title, consequence, reasonsIn]: (typeof LISTS)[number]): string {
  const affected = grades.filter((grade) => reasonsIn(grade).length > 0);
  if (affected.length === 0) return "";
  const rows = affected.flatMap((grade) =>
    reasonsIn(grade).map(([what, because]) =>
      tableRow(cell(nameLink(grade.submission), "name"), cell(escape(what)), cell(escape(because), "because")),
    ),
  );
  return `<details${rows.length <= OPEN_MAX ? " open" : ""}>
<summary><b>${title}</b> <span class="counts">${counted(affected.length, "submission")}. ${consequence}</span></summary>
${table('class="lines"', headCells(["submission", "lab or test", "why"]), rows)}
</details>`;
}

export function absentSection(absent: readonly Student[]): string {
  if (absent.length === 0) return "";
  const columns = STUDENT_COLUMNS.filter((column) => absent.some((student) => student[column] !== ""));

  const rows = absent.map((student) => tableRow(...columns.map((column) => cell(isolate(student[column])))));
  return section(
    "absent",
    "Students without a submission",
    "<p>These students are on the roster but submitted nothing. They have no grade, and the statistics on this page leave them out.</p>",
    scrollable("Students without a submission", table('class="lines"', headCells(columns), rows)),
  );
}

/** A row names this many submissions, and counts the rest. */
const NAMES_MAX = 5;

interface MissedGoal {
  test: string;
  goal: string;
  submission: string;
}

function missedGoalsOf({ submission, labs }: Grade): MissedGoal[] {
  return labs.flatMap(({ lab, tests }) =>
    tests.flatMap(({ scenario, notExercised = [] }) =>
      notExercised.map((goal) => ({ test: `${lab}/${scenario}`, goal, submission })),
    ),
  );
}

function rowOf(misses: readonly MissedGoal[]): string {
  const [{ test, goal }] = misses;
  const names = misses.slice(0, NAMES_MAX).map(({ submission }) => nameMarkup(submission));
  const more = misses.length > NAMES_MAX ? ` and ${misses.length - NAMES_MAX} more` : "";
  return tableRow(cell(escape(test)), cell(isolate(goal)), cell(names.join(", ") + more));
}

export function goalsSection(grades: readonly Grade[]): string {
  const groups = groupsBy(grades.flatMap(missedGoalsOf), ({ test, goal }) => `${test} ${goal}`);
  if (groups.length === 0) return "";
  const rows = groups.sort((a, b) => b.length - a.length).map(rowOf);
  return section(
    "goals",
    "Not exercised",
    "<p>These tests passed, but couldn’t bring the program into the state that they check. That costs no points, and a bug in that state would go unnoticed.</p>",
    scrollable(
      "Goals that weren’t exercised",
      table('class="lines"', headCells(["test", "goal", "submissions"]), rows),
    ),
  );
}
