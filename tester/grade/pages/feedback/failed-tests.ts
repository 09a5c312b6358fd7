/**
 * Renders the explanation of a group of failed tests with one cause, for the student's page: one run in full, and how
 * to replay the others.
 *
 * An excerpt is the diagnosis from replaying a run: a headline, the broken rule and the lines of code (the frame). A
 * counterexample is a short run with a public seed that fails in the same way. An extra run adds faults after a test's
 * own run has passed. `isolate` escapes a text for HTML.
 */
import { formatSeconds } from "../../../engine/trace/event";
import { renderFrame } from "../../../report/html-frame";
import { phraseAsRequirement, renderRule } from "../../../report/rule-text";
import type { Excerpt } from "../excerpt";
import { isInPlayground } from "../../../course/registry";
import { gradedPageCommand, implOption } from "../../../report/run-commands";
import { escape, escapeLines, isolate } from "../../../report/markup";
import { COUNTEREXAMPLE_INTRO, counterexampleCommand } from "../../counterexamples";
import { EXTRA_RUN_EXPLANATION, extraRunName } from "../../extra-runs";
import { rewritePaths, ownPath, splitMessage } from "../../own-paths";
import { bestExplained } from "../best-explained";
import { failedOnHiddenSeed, HIDDEN_TOKEN, HIDDEN_TEST_EXPLANATION, isMasked } from "../../hidden";
import type { LabGrade, TestGrade } from "../../result";
import { commandMarkup, fixMarkup, replayMarkup, type GradedSubmission } from "../markup";
import type { FailedTests } from "./losses";
import { markFor, testAnchor } from "./words";
import { describeHarm } from "../../../report/harm-note";

export interface FailedTestOptions {
  /** The submission's folder in commands, and in the paths of its files. */
  impl: string;
  folder: string;
  /** Set on the instructor's page, which says how to check a fix. */
  graded?: GradedSubmission | undefined;
  /**
   * Whether to show runs with hidden seeds in full. Never set this for students if a later class will use the same
   * salt.
   */
  showHidden: boolean;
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
  // Prefer a replayed run, which has a code frame and a timeline. The counterexamples of all tests are shown anyway.
  const mainTest = bestExplained(filterReplayed(tests, options)) ?? bestExplained(tests)!;
  const { failure } = mainTest;
  const others = tests.filter((test) => test !== mainTest).map((test) => renderOtherTest(lab, test, options));
  const excerpt = failure && !isWithheld(mainTest, options) ? options.excerptOf?.(mainTest) : undefined;
  const headline = rewritePaths(excerpt?.headline || headlineOf(lab, mainTest, options), options.folder);
  const body = [
    ...renderRuleAndRemarks(mainTest, excerpt),
    ...(excerpt ? renderExcerpt(excerpt, failure!, options.folder) : []),
    ...tests.flatMap((test) => renderCounterexample(test, options)),
    ...(failure ? renderReplayOptions(lab, mainTest, options) : []),
    deductedRunNote(mainTest),
    renderFolded(`The ${others.length === 1 ? "other test" : `other ${others.length} tests`}`, others.join("\n"), "ul"),
  ];
  const hasMark = excerpt?.frame?.lines.some(({ look }) => look === "marked") === true;
  const isDiagnosed = !!failure && (hasMark || failure.cause !== failure.violation.title);
  return { anchor: testAnchor(lab.lab, mainTest), headline, isDiagnosed, body };
}

type Failure = NonNullable<TestGrade["failure"]>;

function isWithheld(test: TestGrade, { showHidden }: FailedTestOptions): boolean {
  return failedOnHiddenSeed(test) && !showHidden;
}

function headlineOf(lab: LabGrade, test: TestGrade, options: FailedTestOptions): string {
  const { failure, title } = test;
  if (failure === undefined) return `The result of “${title}” is: ${markFor(lab, test).word}.`;
  const { what, atUs } = failure.violation;
  if (!isWithheld(test, options)) return what;
  return failure.counterexample?.story.at(-1) ?? `A run with a hidden seed fails at ${formatSeconds(atUs)}.`;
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

function renderExcerpt(excerpt: Excerpt, { violation }: Failure, folder: string): string[] {
  const { headline, frame, frameText = "", facts = [], hint } = excerpt;
  const notes = [
    ["Also", facts.join(" ")],
    ["What followed", headline && headline !== violation.what ? violation.what : ""],
    ["Hint", hint ?? ""],
  ].flatMap(([title, text]) =>
    text ? `<div><dt>${title}</dt><dd>${isolate(rewritePaths(text, folder))}</dd></div>` : [],
  );
  return [
    frame ? `<div class="card">${renderFrame({ ...frame, place: ownPath(folder, frame.place) })}</div>` : "",
    textBlock(rewritePaths(frameText, folder)),
    notes.length === 0 ? "" : `<dl>${notes.join("")}</dl>`,
  ];
}

/** Returns the best-explained test. In a tie, it prefers one that the grader has replayed, and then the first. */
export function easiestToStudy(tests: readonly TestGrade[], options: FailedTestOptions): TestGrade {
  return bestExplained([...filterReplayed(tests, options), ...tests])!;
}

function filterReplayed(tests: readonly TestGrade[], options: FailedTestOptions): TestGrade[] {
  const { excerptOf, timelineOf } = options;
  return tests.filter((test) => test.failure && !isWithheld(test, options) && (timelineOf(test) ?? excerptOf?.(test)));
}

function runName(test: TestGrade): string {
  return escape(extraRunName(test) ?? test.title);
}

function renderCounterexample({ failure }: TestGrade, { impl }: FailedTestOptions): string[] {
  const counterexample = failure?.counterexample;
  if (counterexample === undefined) return [];
  return [
    `<p><b>A counterexample.</b> ${COUNTEREXAMPLE_INTRO}</p>`,
    `<ol class="story">\n${counterexample.story.map((sentence) => `<li>${isolate(sentence)}</li>`).join("\n")}\n</ol>`,
    `<p>To replay it, click this command, which selects all of it:</p>`,
    `<pre class="command">${escape(counterexampleCommand(counterexample, impl))}</pre>`,
  ];
}

/** Names the run that counts against the whole lab part, if it isn't the one that is shown. */
function deductedRunNote({ cappedBy: run, failure }: TestGrade): string {
  if (run === undefined || [failure?.token, HIDDEN_TOKEN].includes(run.token)) return "";
  return `<p>Another run of this test counts against the whole lab part: <code>${escape(run.token)}</code>.</p>`;
}

/** Returns one line for a failed test whose cause is already explained under another test. */
function renderOtherTest({ lab }: LabGrade, test: TestGrade, options: FailedTestOptions): string {
  const isHidden = isWithheld(test, options);
  const timeline = isHidden ? undefined : options.timelineOf(test);
  const run = isHidden ? "a hidden seed" : replayMarkup(test.failure!.token, options.impl);
  const link = timeline === undefined ? "" : ` <a href="${escape(timeline)}">Timeline</a>`;
  const zeroPointsNote = test.points === 0 ? " (worth 0 points, so it costs nothing)" : "";
  return `<li id="${escape(testAnchor(lab, test))}">${runName(test)}${zeroPointsNote}: ${run}${link}${deductedRunNote(test)}</li>`;
}

function textBlock(text: string): string {
  return text && `<pre class="message">${escapeLines(text)}</pre>`;
}

/** Returns the ways to see the run again, followed by its folded report. */
function renderReplayOptions({ lab }: LabGrade, test: TestGrade, options: FailedTestOptions): string[] {
  const { token, message, outline, counterexample, isRepeated } = test.failure!;
  const extraRunNote =
    (extraRunName(test) ?? test.failedFamilies) ? [`<p class="faint">${escape(EXTRA_RUN_EXPLANATION)}</p>`] : [];
  if (isWithheld(test, options)) {
    const more = commandMarkup(`npx raftlab test ${lab}/${test.scenario} --seeds 1000${implOption(options.impl)}`);
    return [
      ...extraRunNote,
      ...(isRepeated ? [`<p>${describeHarm({ harm: "repeated" })}</p>`] : []),
      `<p class="foot">${counterexample ? "The points were lost in another run. Its" : "This run’s"} seed is hidden, and so is everything that the program printed or threw in it.${counterexample ? "" : ` To look for the same failure, run more seeds: ${more}`}</p>`,
      renderFolded("The report", textBlock(outline)),
    ];
  }
  const timeline = options.timelineOf(test);
  const replay = replayMarkup(token, options.impl);
  const replayOptions =
    timeline === undefined
      ? `Replay it: ${replay}`
      : `<a class="button" href="${escape(timeline)}">See how it happened</a> or replay it: ${replay}`;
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
