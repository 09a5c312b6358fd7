/** The class report's list of goals that a passing test didn't reach. A bug in such a situation went unnoticed. */
import { groupBy } from "../../../base/group-by";
import { escape, isolated, table } from "../../../report/markup";
import type { Grade } from "../../result";
import { nameMarkup } from "../markup";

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
  const heads = ["test", "situation", "submissions"].map((title) => `<th scope="col">${title}</th>`).join("");
  return `<section id="goals">
<h2>Not exercised</h2>
<p>These tests passed, but couldn’t bring the program into the situation that they check. That costs no points, and a bug in that situation would go unnoticed.</p>
<div class="frame" tabindex="0" role="region" aria-label="Situations that weren’t exercised">
${table('class="lines"', heads, groups.sort((a, b) => b.length - a.length).map(rowOf))}
</div>
</section>`;
}
