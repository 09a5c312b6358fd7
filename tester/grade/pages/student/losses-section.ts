/**
 * The sections of a student's page that list what went wrong and what each thing costs, and the warnings that cost
 * nothing.
 */
import { sumBy } from "../../../base/sum";
import { escape, escapeLines, isolate } from "../../../report/markup";
import { problemLine } from "../../../report/problems";
import { isRounding } from "../../../score/scale";
import { roundPoints } from "../../../score/round-points";
import { type Grade, type LabGrade, testsOf } from "../../result";
import { EXTRA_RUN_WORDS, extraRunName } from "../../extra-runs";
import { ownPath } from "../../own-paths";
import { HIDDEN_TOKEN } from "../../hidden";
import type { GradeSheet } from "../../sheet";
import { easiestToStudy, explainTests, runName, type FailedTestOptions } from "./failed-tests";
import { lossesOf, type FailedTests, type LoneDeduction, type Loss, type UntestedLabs } from "./losses";
import { shownCorrections } from "./total-table";
import { labAnchor, labsInWords, pointsInWords, testAnchor, weightInWords } from "./words";
import { section, replayMarkup } from "../markup";
import { distinctWarnings } from "../../../run/outcome";

/** Returns nothing if nothing went wrong. */
export function lossesSection(grade: Grade, sheet: GradeSheet, options: FailedTestOptions): string[] {
  const all = lossesOf(grade.labs, sheet);
  const losses = bestExplainedFirst(
    all.filter((loss) => !isByRounding(loss)),
    options,
  );
  const rounding = sumBy(all.filter(isByRounding), ({ cost }) => cost);
  if (losses.length === 0) return [];
  const remarks = [
    ...(losses.length > 1 ? ["Start with the first failure: one mistake often causes several."] : []),
    ...(testsOf(grade).some((test) => extraRunName(test) ?? test.failedFamilies) ? [EXTRA_RUN_WORDS] : []),
    ...(grade.folder !== "." && grade.folder === options.impl ? ["Paths start at the top of your repository."] : []),
    ...(rounding > 0 ? [`Rounding down ${costInWords(rounding)}.`] : []),
    ...(shownCorrections(sheet).length > 0 ? [`Costs are counted before ${correctionsInWords(sheet)}.`] : []),
  ];

  const articles = losses.map((loss) => articleOf(loss, options));
  return [section("failed", "What went wrong", ...remarksMarkup(remarks), ...articles)];
}

/** Only a failure with points and details moves up. The other losses keep their order. */
function bestExplainedFirst(losses: readonly Loss[], options: FailedTestOptions): Loss[] {
  const groups = losses.filter((loss) => loss.kind === "tests");
  const best = easiestToStudy(
    groups.flatMap(({ tests }) => tests).filter(({ points, failure }) => points > 0 && failure !== undefined),
    options,
  );
  return [...new Set([...groups.filter(({ tests }) => tests.includes(best)), ...losses])];
}

function remarksMarkup(remarks: readonly string[]): string[] {
  return remarks.length === 0 ? [] : [`<p class="faint">${remarks.join(" ")}</p>`];
}

function isByRounding(loss: Loss): boolean {
  return loss.kind === "deduction" && isRounding(loss.deduction);
}

function correctionsInWords({ corrections }: GradeSheet): string {
  const words = { lateness: "the late penalty", adjustment: "the instructor’s adjustments" };
  return [...new Set(corrections.map(({ kind }) => words[kind]))].join(" and ");
}

function articleOf(loss: Loss, options: FailedTestOptions): string {
  if (loss.kind === "tests") return testsArticle(loss, options);
  return loss.kind === "labs" ? labsArticle(loss, options.folder) : deductionArticle(loss);
}

/** All arguments are markup, except for the anchors. */
function article(anchors: readonly string[], heading: string, cost: string, body: readonly string[]): string {
  const [id = "", ...more] = anchors.map((anchor) => ` id="${escape(anchor)}"`);
  return `<article${id}>${more.map((each) => `<span${each}></span>`).join("")}
<header><h3>${heading}</h3> <p class="cost">${cost}</p></header>
${body.join("\n")}
</article>`;
}

function costInWords(cost: number): string {
  if (cost === 0) return "costs nothing";
  return roundPoints(cost) === 0 ? "costs less than 0.01 points" : `costs ${pointsInWords(cost)}`;
}

function testsArticle(loss: FailedTests, options: FailedTestOptions): string {
  const { anchor, heading, body } = explainTests(loss, options);
  const remarks = [...originOfCost(loss), ...loss.shared.map((each) => sharedInWords(loss, each))];

  return article([anchor], heading, costOfTests(loss), [...remarksMarkup(remarks), ...body]);
}

function costOfTests({ cost, part, tests, shared }: FailedTests): string {
  if (part.certainty !== "final" && tests.some(({ points }) => points > 0))
    return roundPoints(cost) === 0 ? "cost not known yet" : `costs at least ${pointsInWords(cost)}`;
  return cost === 0 && shared.length > 0 ? "costs nothing more" : costInWords(cost);
}

/** Returns a sentence that derives the cost, unless it is simply the points of the tests. */
function originOfCost({ cost, part, tests, unearned, deductions }: FailedTests): string[] {
  const [subject, object] = tests.length === 1 ? ["This test is", "the test"] : ["These tests are", "the tests"];
  if (tests.every(({ points }) => points === 0)) return [`${subject} worth 0 points.`];
  if (cost === 0 || (deductions.length === 0 && part.weight === 1)) return [];
  const terms = [
    ...(unearned > 0 ? [`${roundPoints(unearned)} for ${object}`] : []),
    ...deductions.map(({ name, points }) => `${points} for ${deductionLink(part.lab, name)}`),
  ];
  return [`Cost: ${formatWeightedSum(terms, part.weight)}.`];
}

function formatWeightedSum(terms: readonly string[], weight: number): string {
  const sum = terms.join(" + ");
  return weight === 1 ? sum : `${terms.length > 1 ? `(${sum})` : sum} × the weight ${weightInWords(weight)}`;
}

function deductionLink(lab: string, name: string): string {
  return `<a href="#${escape(labAnchor(lab))}">“${escape(name)}”</a>`;
}

function sharedInWords({ part }: FailedTests, { deduction, countedWith }: FailedTests["shared"][number]): string {
  const other = `<a href="#${escape(testAnchor(part.lab, countedWith))}">${runName(countedWith)}</a>`;
  return `This failure also causes ${deductionLink(part.lab, deduction.name)}, which is counted once, with ${other}.`;
}

function deductionArticle({ cost, part, deduction: { name, points } }: LoneDeduction): string {
  const lab = escape(labsInWords([part]));
  const origin = formatWeightedSum([`${points} for ${deductionLink(part.lab, name)}`], part.weight);
  return article([], `✕ ${lab}: ${escape(name)}`, costInWords(cost), [
    `<p class="faint">Cost: ${origin}. The table of ${lab} gives the reason.</p>`,
  ]);
}

function labsArticle({ cost, labs }: UntestedLabs, folder: string): string {
  const [{ status, because = "", problems }] = labs;
  const what = `${labs.length === 1 ? "was" : "were"} ${status === "rejected" ? "rejected" : "not run"}`;
  const same = labs.length > 1 && status === "not-run" ? "The reason is the same for each: " : "";
  const lines = problems.map((each) => problemLine({ ...each, file: each.file && ownPath(folder, each.file) }));
  const anchors = labs.map(({ lab }) => labAnchor(lab));
  return article(anchors, `✕ ${escape(labsInWords(labs))} ${what}`, costInWords(cost), [
    `<p>${same}${isolate(because)}</p>`,
    ...(problems.length === 0 ? [] : [`<pre>${escapeLines(lines.join("\n"))}</pre>`]),
  ]);
}

export function warningsSection(labs: readonly LabGrade[], impl: string, folder: string): string[] {
  const all = labs.flatMap((lab) =>
    lab.tests.flatMap(({ warnings = [] }) => warnings).map((warning) => ({ ...warning, part: labsInWords([lab]) })),
  );
  const replayableFirst = all.toSorted((a, b) => Number(a.token === HIDDEN_TOKEN) - Number(b.token === HIDDEN_TOKEN));
  const items = distinctWarnings(replayableFirst).map(({ part, file, line, text, token }) => {
    const place = file === undefined ? escape(part) : `<code>${escape(`${ownPath(folder, file)}:${line}`)}</code>`;
    const replay =
      token === HIDDEN_TOKEN
        ? "This run’s seed is hidden. A rehearsal may find a similar failure."
        : `Replay: ${replayMarkup(token, impl)}`;
    return `<p>${place}: ${isolate(text)}<br>${replay}</p>`;
  });
  return items.length === 0 ? [] : [section("warnings", "Warnings", "<p>These cost no points.</p>", ...items)];
}
