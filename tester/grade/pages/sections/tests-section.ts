/** The class report's folded views of the results: by test, by law, and as a heat map. */
import { escape, table } from "../../../report/markup";
import { cell, foldedSection, numberCell, scrollable, sortHead, tableRow, track } from "./section";
import { type TestColumn, failureRate, mostFailedFirst, MARKS } from "../class-data";
import { nameOfTest } from "../test-column";
import { faint } from "../markup";
import type { Grade } from "../../result";
import { clusterFailures } from "../failure-clusters";
import { counted } from "../../../base/text/counted";

/** Returns the table of tests, sorted by failure rate, and lists the tests that everyone or no one passed. */
export function testsSection(tests: readonly TestColumn[]): string {
  if (tests.length === 0) return "";
  const heads = ["points", "run", "passed", "failed", "not started", "unknown"].map((title) =>
    sortHead(title, "number"),
  );
  const head = [sortHead("not passed", "number", "", "descending"), sortHead("test", ""), ...heads].join("");
  const body = [
    '<p class="faint">Each row counts only the submissions that the test ran on.</p>',
    listExtremes(tests),
    scrollable("Tests", table('class="sortable lines"', head, mostFailedFirst(tests).map(rowOf))),
  ].join("\n");
  return foldedSection("tests", "Failures by test", body);
}

function countCells(counts: readonly number[]): string {
  return counts.map((each) => numberCell(each, String(each))).join("");
}

function rowOf(test: TestColumn): string {
  const rate = failureRate(test);
  const share = `${Math.round(rate * 100)} %`;
  const counts = [test.points, test.ran, test.passed, test.failed, test.notStarted, test.unknown];
  return tableRow(
    `<td class="rate" data-value="${rate.toFixed(4)}">${track(rate, share)}</td>`,
    cell(testMarkup(test)),
    countCells(counts),
  );
}

/** Returns a test's name, such as `2b/backup`, and its title. */
export function testMarkup(test: Pick<TestColumn, "lab" | "scenario" | "title">): string {
  return `<span class="test">${escape(nameOfTest(test))}</span> ${faint(test.title)}`;
}

function listExtremes(tests: readonly TestColumn[]): string {
  const run = tests.filter(({ ran }) => ran > 0);
  const all = run.filter(({ ran, passed }) => passed === ran);
  const none = run.filter(({ passed }) => passed === 0);
  return `${listTests("Passed by everyone", all)}
${listTests("Passed by no one", none)}`;
}

/** A list with more tests than this starts collapsed. */
const OPEN_MAX = 12;

function listTests(title: string, tests: readonly TestColumn[]): string {
  if (tests.length === 0) return `<p><b>${title}:</b> none.</p>`;
  const names = tests.map((test) => `<span class="test">${escape(nameOfTest(test))}</span>`);
  const nameList = `${names.join(", ")}.`;
  const head = `<b>${title} (${tests.length})</b>`;
  return tests.length > OPEN_MAX
    ? `<details><summary>${head}</summary><p>${nameList}</p></details>`
    : `<p>${head}: ${nameList}</p>`;
}

export function lawsSection(grades: readonly Grade[]): string {
  const laws = clusterFailures(grades, ({ violation }) => violation.title);
  if (laws.length === 0) return "";
  const rows = laws.map(({ cause, sources: [source = ""], submissions, failures, tests }) =>
    tableRow(cell(`${escape(cause)} ${faint(source)}`), countCells([submissions.length, failures, tests.length])),
  );
  const heads = [
    sortHead("law", ""),
    sortHead("submissions", "number", "", "descending"),
    sortHead("failures", "number"),
    sortHead("distinct tests", "number"),
  ];
  return foldedSection("laws", "Failures by law", table('class="sortable lines"', heads.join(""), rows));
}

/** Returns the heat map's viewport and controls. The script draws only the visible cells, so the class can be large. */
export function heatSection(submissions: number, tests: readonly TestColumn[]): string {
  if (tests.length === 0) return "";
  const body = `<div class="controls">
<label>Rows <select id="heat-rows"><option value="points">by points</option><option value="name">by name</option></select></label>
<label>Columns <select id="heat-columns"><option value="lab">by lab, then most failed first</option><option value="rate">most failed first</option></select></label>
<label>Size <select id="heat-size"><option value="whole">whole class</option><option value="names">with names</option></select></label>
<span class="legend" id="heat-legend">${Object.entries(MARKS).map(legendItem).join("")}</span>
</div>
<div id="heat-frame" tabindex="0" role="application" aria-label="Heat map of ${counted(submissions, "submission")} and ${counted(tests.length, "test")}. Use the arrow keys to select a cell. Enter opens the student’s page." aria-describedby="heat-cell">
<div id="heat-extent"><canvas id="heat-canvas"></canvas></div>
</div>
<p id="heat-cell" aria-live="polite"><span class="faint">Select a cell to see its details.</span></p>
<noscript><p>The heat map needs JavaScript, which is turned off.</p></noscript>`;
  return foldedSection("heat", "Heat map of submissions and tests", body);
}

function legendItem([mark, { sign, word }]: [string, { sign: string; word: string }]): string {
  return `<span><span class="swatch mark-${mark}" data-mark="${mark}">${sign}</span>${word}</span>`;
}
