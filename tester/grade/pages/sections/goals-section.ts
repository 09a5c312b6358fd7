/** The class report's list of goals that a passing test didn't reach. A bug in such a situation went unnoticed. */
import { groupBy } from "../../../base/group-by";
import { escape, isolated, table } from "../../../report/markup";
import type { Grade } from "../../result";
import { nameMarkup, section } from "../markup";
import { scrollable, headCells } from "./section";

/** A row names this many submissions, and counts the rest. */
const NAMES_MAX = 5;

interface Miss {
  test: string;
  goal: string;
  submission: string;
}

function missesOf({ submission, labs }: Grade): Miss[] {
  return labs.flatMap(({ lab, tests }) =>
    tests.flatMap(({ scenario, notExercised = [] }) =>
      notExercised.map((goal) => ({ test: `${lab}/${scenario}`, goal, submission })),
    ),
  );
}

function rowOf(misses: readonly Miss[]): string {
  const [{ test, goal }] = misses;
  const names = misses.slice(0, NAMES_MAX).map(({ submission }) => nameMarkup(submission));
  const more = misses.length > NAMES_MAX ? ` and ${misses.length - NAMES_MAX} more` : "";
  return `<tr><td>${escape(test)}</td><td>${isolated(goal)}</td><td>${names.join(", ")}${more}</td></tr>`;
}

export function goalsSection(grades: readonly Grade[]): string {
  const groups = [...groupBy(grades.flatMap(missesOf), ({ test, goal }) => `${test} ${goal}`).values()];
  if (groups.length === 0) return "";
  const rows = groups.sort((a, b) => b.length - a.length).map(rowOf);
  return section(
    "goals",
    "Not exercised",
    "<p>These tests passed, but couldn’t bring the program into the situation that they check. That costs no points, and a bug in that situation would go unnoticed.</p>",
    scrollable(
      "Situations that weren’t exercised",
      table('class="lines"', headCells(["test", "situation", "submissions"]), rows),
    ),
  );
}
