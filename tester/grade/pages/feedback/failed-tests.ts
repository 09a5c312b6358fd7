/**
 * Renders the explanation of a group of failed tests with one cause, for the student's page: one run in full, and how
 * to replay the others.
 *
 * An excerpt is the diagnosis from replaying a run: a headline, the broken rule, the story and the lines of code (the
 * frame). An extra run adds faults after a test's own run has passed. `isolate` escapes a text for HTML.
 */
import { renderFrame } from "../../../report/html-frame";
import { phraseAsRequirement, renderRule } from "../../../report/rule-text";
import type { Excerpt } from "../excerpt";
import { isInPlayground } from "../../../course/registry";
import { gradedPageCommand, makeReplayCommand, REPLAY_FIRST } from "../../../report/run-commands";
import { escape, escapeLines, isolate } from "../../../report/markup";
import { counterexampleLines } from "../../older-counterexample";
import { EXTRA_RUN_EXPLANATION, extraRunName } from "../../extra-runs";
import { rewritePaths, ownPath, splitMessage } from "../../own-paths";
import { bestExplained } from "../best-explained";
import { HIDDEN_TOKEN, HIDDEN_TEST_EXPLANATION, isMasked, WITHHELD_EXPLANATION } from "../../hidden";
import type { LabGrade, TestGrade, Failure } from "../../result";
import { commandMarkup, fixMarkup, replayMarkup, type GradedSubmission } from "../markup";
import type { FailedTests } from "./losses";
import { describeHarm } from "../../../report/harm-note";
import { markFor, testAnchor } from "./words";

export interface FailedTestOptions {
  /** The submission's folder in commands, and in the paths of its files. */
  impl: string;
  folder: string;
  /** Set on the instructor's page, which says how to check a fix. */
  graded?: GradedSubmission | undefined;
  /** Returns the link to the timeline of a test's failed run, or undefined if there is none. */
  timelineOf: (test: TestGrade) => string | undefined;
  /** Returns undefined if the grader didn't replay the test's failed run. */
  excerptOf?: (test: TestGrade) => Excerpt | undefined;
}

export interface Explanation {
  anchor: string;
  headline: string;
  /** Whether the page can name a broken rule, or mark a line. */
  isDiagnosed: boolean;
  /** Markup. */
  body: string[];
}

/** Explains one of the tests in full, and lists the others. The anchor belongs to that one test. */
export function explainTests({ lab, tests }: FailedTests, options: FailedTestOptions): Explanation {
  // Prefer a replayed run, which has a code frame and a timeline.
  const mainTest = bestExplained(filterReplayed(tests, options)) ?? bestExplained(tests)!;
  const { failure } = mainTest;
  const others = tests.filter((test) => test !== mainTest).map((test) => renderOtherTest(lab, test, options));
  const excerpt = options.excerptOf?.(mainTest);
  const headline = rewritePaths(excerpt?.headline || headlineOf(lab, mainTest), options.folder);
  const body = [
    ...renderRuleAndRemarks(mainTest, excerpt),
    ...(failure ? renderDiagnosis(excerpt ?? { headline: "" }, failure, options.folder) : []),
    ...tests.map((test) => textBlock(counterexampleLines(test, options.impl).join("\n"))),
    ...(failure ? renderReplayOptions(lab, mainTest, options) : []),
    deductedRunNote(mainTest),
    renderFolded(`The ${others.length === 1 ? "other test" : `other ${others.length} tests`}`, others.join("\n"), "ul"),
  ];
  const hasMark = excerpt?.frame?.lines.some(({ look }) => look === "marked") === true;
  const isDiagnosed = !!failure && (hasMark || failure.cause !== failure.violation.title);
  return { anchor: testAnchor(lab.lab, mainTest), headline, isDiagnosed, body };
}

function headlineOf(lab: LabGrade, test: TestGrade): string {
  return test.failure?.violation.what ?? `The result of “${test.title}” is: ${markFor(lab, test).word}.`;
}

function renderRuleAndRemarks(test: TestGrade, excerpt: Excerpt | undefined): string[] {
  const { failure, verdict, note, reason } = test;
  const remarks = [isMasked(test) ? HIDDEN_TEST_EXPLANATION : undefined, note, reason];
  return [
    ...(failure && verdict === "fail" ? [renderRule(excerpt?.rule ?? storedRule(failure))] : []),
    ...remarks.flatMap((each) => (each === undefined ? [] : `<p>${isolate(each)}</p>`)),
  ];
}

/**
 * Returns the broken rule from the stored grade, which has a reference to the Raft paper only if the cause is a law.
 */
function storedRule({ cause, violation }: Failure): { text: string; source: string } {
  return { text: phraseAsRequirement(cause), source: cause === violation.title ? violation.source : "" };
}

function renderFolded(summary: string, markup: string, tag = "div"): string {
  return markup && `<details><summary>${summary}</summary><${tag}>${markup}</${tag}></details>`;
}

function renderDiagnosis(excerpt: Excerpt, { violation }: Failure, folder: string): string[] {
  const { headline, frame, frameText = "", facts = [], hint, story = [] } = excerpt;
  const steps = story.map((step) => `<li>${isolate(rewritePaths(step, folder))}</li>`);
  const failure = [
    ["What failed", headline && headline !== violation.what ? violation.what : ""],
    ["Expected", violation.expected],
    ["Got", violation.got],
    ["When", violation.meanwhile ?? ""],
  ];
  const advice = [
    ["Also", facts.join(" ")],
    ["Hint", hint ?? ""],
  ];
  return [
    renderNotes(failure, folder),
    steps.length === 0 ? "" : `<ol class="story">\n${steps.join("\n")}\n</ol>`,
    frame ? `<div class="card">${renderFrame({ ...frame, place: ownPath(folder, frame.place) })}</div>` : "",
    textBlock(rewritePaths(frameText, folder)),
    renderNotes(advice, folder),
  ];
}

/** @param notes a title and a text for each. Those without a text are left out. */
function renderNotes(notes: readonly string[][], folder: string): string {
  const rows = notes.flatMap(([title, text]) =>
    text ? `<div><dt>${title}</dt><dd>${isolate(rewritePaths(text, folder))}</dd></div>` : [],
  );
  return rows.length === 0 ? "" : `<dl>${rows.join("")}</dl>`;
}

/** Returns the best-explained test. In a tie, it prefers one that the grader has replayed, and then the first. */
export function easiestToStudy(tests: readonly TestGrade[], options: FailedTestOptions): TestGrade {
  return bestExplained([...filterReplayed(tests, options), ...tests])!;
}

function filterReplayed(tests: readonly TestGrade[], options: FailedTestOptions): TestGrade[] {
  const { excerptOf, timelineOf } = options;
  return tests.filter((test) => timelineOf(test) ?? excerptOf?.(test));
}

function runName(test: TestGrade): string {
  return escape(extraRunName(test) ?? test.title);
}

/** Names the run that counts against the whole lab part, if it isn't the one that is shown. */
function deductedRunNote({ cappedBy: run, failure }: TestGrade): string {
  if (run === undefined || [failure?.token, HIDDEN_TOKEN].includes(run.token)) return "";
  return `<p>Another run of this test counts against the whole lab part: <code>${escape(run.token)}</code>.</p>`;
}

/** Returns one line for a failed test whose cause is already explained under another test. */
function renderOtherTest({ lab }: LabGrade, test: TestGrade, options: FailedTestOptions): string {
  const { token } = test.failure!;
  const timeline = options.timelineOf(test);
  const run = token === HIDDEN_TOKEN ? "withheld" : replayMarkup(token, options.impl);
  const link = timeline === undefined ? "" : ` <a href="${escape(timeline)}">Timeline</a>`;
  const zeroPointsNote = test.points === 0 ? " (worth 0 points, so it costs nothing)" : "";
  return `<li id="${escape(testAnchor(lab, test))}">${runName(test)}${zeroPointsNote}: ${run}${link}${deductedRunNote(test)}</li>`;
}

function textBlock(text: string): string {
  return text && `<pre class="message">${escapeLines(text)}</pre>`;
}

/** Returns the ways to see the run again, followed by its folded report. */
function renderReplayOptions({ lab }: LabGrade, test: TestGrade, options: FailedTestOptions): string[] {
  const { token, message, outline, isRepeated } = test.failure!;
  const remarks = [
    (extraRunName(test) ?? test.failedFamilies) && EXTRA_RUN_EXPLANATION,
    isRepeated && describeHarm({ harm: "repeated" }),
  ].filter(Boolean);
  const extraRunNote = remarks.length === 0 ? [] : [`<p class="faint">${escape(remarks.join(" "))}</p>`];
  if (token === HIDDEN_TOKEN)
    return [...extraRunNote, `<p class="foot">${WITHHELD_EXPLANATION}</p>`, textBlock(outline)];
  const timeline = options.timelineOf(test);
  const button = timeline === undefined ? "" : `<a class="button" href="${escape(timeline)}">See how it happened</a> `;
  const replay = replayMarkup(token, options.impl);
  const replayOptions = options.graded
    ? `${button}Replay it: ${replay}`
    : `${button && `${button}<br>`}${REPLAY_FIRST}<br>${commandMarkup(makeReplayCommand(token, options.impl))}<br>Without make: ${replay}`;
  const browser =
    isInPlayground(lab) && !test.hidden
      ? `<br>In a browser: ${commandMarkup(gradedPageCommand("link", token, options.impl))}`
      : "";
  const report = textBlock(rewritePaths(splitMessage({ message, token }).report, options.folder));
  return [
    ...extraRunNote,
    `<p class="foot">${replayOptions}${browser}</p>`,
    ...(options.graded ? [`<p class="foot">${fixMarkup(token, options.graded)}</p>`] : []),
    renderFolded(`The full report of ${extraRunName(test) ? runName(test) : `“${runName(test)}”`}`, report),
  ];
}
