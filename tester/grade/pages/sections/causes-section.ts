/** The class report's section "What to teach again": the most common causes of failures, and who has them. */
import { counted } from "../../../base/text/counted";
import { escape } from "../../../report/markup";
import { phraseAsRequirement } from "../../../report/rule-text";
import type { Grade } from "../../result";
import type { FailureCluster, TestCluster } from "../failure-clusters";
import { testMarkup } from "./tests-section";
import { nameOfTest } from "../test-column";
import { nameLink, pageLink, replayMarkup, section } from "../markup";
import { testAnchor } from "../feedback/words";

/** The number of names shown before an "and N more" button. */
const NAMES_SHOWN = 4;
/** The maximum numbers of tests per cause and of causes to show. They keep the page small even for a large class. */
const TESTS_SHOWN = 12;
const CAUSES_SHOWN = 40;

/** The number of causes that are visible at first. The others start folded. */
const CAUSES_OPEN = 4;

interface CausesContext {
  grades: readonly Grade[];
  /** Returns a submission's folder for use in commands. */
  implOf: (submission: string) => string | undefined;
}

/** Lists the class's failures by cause and then by test, with the affected submissions and an example run. */
export function causesSection(clusters: readonly FailureCluster[], context: CausesContext): string {
  const items = clusters.slice(0, CAUSES_SHOWN).map((cluster, index) => clusterMarkup(cluster, index, context));
  const list = (own: readonly string[]): string => `<ol class="clusters">\n${own.join("\n")}\n</ol>`;
  const omitted = clusters.length - items.length;
  const folded = `<details><summary>${counted(clusters.length - CAUSES_OPEN, "more mistake")}</summary>
${list(items.slice(CAUSES_OPEN))}${omitted === 0 ? "" : `<p>The list leaves out the last ${omitted}.</p>`}
</details>`;
  return section(
    "causes",
    "What to teach again <small>the most common mistakes</small>",
    items.length === 0 ? "<p>No test failed.</p>" : list(items.slice(0, CAUSES_OPEN)),
    items.length > CAUSES_OPEN ? folded : "",
  );
}

function clusterMarkup(cluster: FailureCluster, index: number, context: CausesContext): string {
  const { cause, sources, submissions, failures, tests } = cluster;
  const { grades } = context;
  const source = sources.length === 1 ? ` · ${escape(sources[0])}` : "";
  const items = tests.slice(0, TESTS_SHOWN).map((test) => testItem(test, index, context));
  const example = `${pageLink(grades[tests[0].example.submission].submission)}#${testAnchor(tests[0].lab, tests[0])}`;
  return `<li class="cluster"><span><b>${submissions.length}</b> <small>of ${grades.length}</small></span>
<div>${escape(phraseAsRequirement(cause))}<br><small>${whoMarkup(submissions, { cause: index }, context)}</small>
<details><summary>${counted(failures, "failed test")}${source}</summary><ul>${items.join("\n")}</ul>${otherTests(tests.slice(TESTS_SHOWN))}</details></div>
<a href="${escape(example)}">Example</a></li>`;
}

function testItem(test: TestCluster, cause: number, context: CausesContext): string {
  const { submissions, example } = test;
  const impl = context.implOf(context.grades[example.submission].submission);
  const who = whoMarkup(submissions, { cause, test: nameOfTest(test) }, context);
  return `<li>${testMarkup(test)}: <span>${who}</span>${impl === undefined ? "" : `<br>${replayMarkup(example.token, impl)}`}</li>`;
}

function otherTests(tests: readonly TestCluster[]): string {
  if (tests.length === 0) return "";
  const names = tests.map((test) => `${escape(nameOfTest(test))} (${test.submissions.length})`);
  return `\n<p class="faint">Also in ${names.join(", ")}.</p>`;
}

function whoMarkup(
  submissions: readonly number[],
  filter: { cause: number; test?: string },
  { grades }: CausesContext,
): string {
  const names = submissions.slice(0, NAMES_SHOWN).map((index) => nameLink(grades[index].submission));
  const rest = submissions.length - names.length;
  if (rest === 0) return names.join(", ");
  const test = filter.test === undefined ? "" : ` data-test="${escape(filter.test)}"`;
  return `${names.join(", ")} <button type="button" class="more" data-cause="${filter.cause}"${test}>and ${rest} more</button>`;
}
