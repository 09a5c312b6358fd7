import { counted } from "../../../base/text/counted";
import { escape, table } from "../../../report/markup";
import type { Grade } from "../../result";
import type { FailureCluster, TestCluster } from "../failure-clusters";
import { testMarkup } from "./tests-section";
import { nameOfTest } from "../test-column";
import { nameLink, replayMarkup, section, faint } from "../markup";
import { bar, cell, headCells, tableRow } from "./section";

/** The number of names shown before an "and N more" button. */
const NAMES_SHOWN = 4;
/** The maximum numbers of tests per cause and of causes to show. They keep the page small even for a large class. */
const TESTS_SHOWN = 12;
const CAUSES_SHOWN = 40;

const INTRODUCTION =
  "Each line names a requirement that submissions broke, starting with the most common, so the first lines are what to teach again. Open a line to see the students and an example run.";

interface CausesContext {
  grades: readonly Grade[];
  /** Returns a submission's folder for use in commands. */
  implOf: (submission: string) => string | undefined;
}

/** Lists the class's failures by cause and then by test, with the affected submissions and an example run. */
export function causesSection(clusters: readonly FailureCluster[], context: CausesContext): string {
  const shown = clusters.slice(0, CAUSES_SHOWN);
  const rest = clusters.length - shown.length;
  const more = rest === 0 ? "" : `\n<p>The list leaves out ${counted(rest, "more mistake")}.</p>`;
  const introduction = clusters.length === 0 ? "No test failed." : INTRODUCTION;
  const list = shown.map((cluster, number) => clusterMarkup(cluster, number, context)).join("\n");
  return section("causes", "What the class got wrong", `<p class="faint">${introduction}</p>`, list + more);
}

const TEST_HEADS = headCells(["Test", "Submissions", "Who", "Example run"], ["Submissions"]);

function clusterMarkup(cluster: FailureCluster, number: number, context: CausesContext): string {
  const { cause, sources, submissions, failures, tests } = cluster;
  const source = sources.length === 1 ? ` ${faint(sources[0])}` : "";
  const count = `<span class="count">${counted(submissions.length, "submission")}${bar(submissions.length / context.grades.length)}</span>`;
  const rows = tests.slice(0, TESTS_SHOWN).map((test) => testRow(test, number, context));
  return `<details class="cluster">
<summary>${count} <span><b>${escape(cause)}</b>${source} <span class="counts">${counted(failures, "failed test")}</span></span></summary>
<p>${whoMarkup(submissions, { cause: number }, context)}</p>
${table('class="lines"', TEST_HEADS, rows)}${otherTests(tests.slice(TESTS_SHOWN))}
</details>`;
}

function testRow(test: TestCluster, cause: number, context: CausesContext): string {
  const { submissions, example } = test;
  const name = context.grades[example.submission].submission;
  const impl = context.implOf(name);
  const of = { cause, test: nameOfTest(test) };
  return tableRow(
    cell(testMarkup(test)),
    cell(submissions.length, "number"),
    cell(whoMarkup(submissions, of, context), "who"),
    cell(impl === undefined ? "" : replayMarkup(example.token, impl)),
  );
}

function otherTests(tests: readonly TestCluster[]): string {
  if (tests.length === 0) return "";
  const names = tests.map((test) => `${escape(nameOfTest(test))} (${test.submissions.length})`);
  return `\n<p class="faint">Also in ${names.join(", ")}.</p>`;
}

function whoMarkup(
  submissions: readonly number[],
  of: { cause: number; test?: string },
  { grades }: CausesContext,
): string {
  const names = submissions.slice(0, NAMES_SHOWN).map((number) => nameLink(grades[number].submission));
  const rest = submissions.length - names.length;
  if (rest === 0) return names.join(", ");
  const test = of.test === undefined ? "" : ` data-test="${escape(of.test)}"`;
  return `${names.join(", ")} <button type="button" class="more" data-cause="${of.cause}"${test}>and ${rest} more</button>`;
}
