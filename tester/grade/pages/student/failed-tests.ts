/** Explains a group of failed tests to their author: one run in full, and how to replay the others. */
import { isOnline } from "../../../course/registry";
import { implOption, linkCommand, WHERE_TO_RUN } from "../../../report/run-commands";
import { escape, escapeLines, isolate } from "../../../report/markup";
import { COUNTEREXAMPLE_WORDS, counterexampleCommand } from "../../counterexamples";
import { extraRunName } from "../../extra-runs";
import { inFolder, partsOfMessage } from "../../own-paths";
import { bestExplained } from "../best-explained";
import { failedOnHiddenSeed, HIDDEN_TOKEN, HIDDEN_TEST_WORDS, isMasked } from "../../hidden";
import type { LabGrade, TestGrade } from "../../result";
import { keepsPoints } from "../../sheet";
import { commandMarkup, replayMarkup } from "../markup";
import type { FailedTests } from "./losses";
import { labsInWords, markFor, testAnchor } from "./words";
import { harmNote } from "../../../report/harm-note";

export interface FailedTestOptions {
  /** The submission's folder in commands, and in the paths of its files. */
  impl: string;
  folder: string;
  /**
   * Whether to show runs with hidden seeds in full. Never set this for students if a later class will use the same
   * salt.
   */
  showHidden: boolean;
  /** Returns the link to the timeline of a test's failed run, or undefined if there is none. */
  timelineOf: (test: TestGrade) => string | undefined;
  /** Returns the `codeTextOf` a test's failed run, or undefined if the grader didn't replay it. */
  codeOf?: (test: TestGrade) => string | undefined;
}

/** Returns the heading and the body as markup. The anchor is that of the test that is shown in full. */
export function explainTests(
  { lab, tests }: FailedTests,
  options: FailedTestOptions,
): { anchor: string; heading: string; body: string[] } {
  const shown = easiestToStudy(tests, options);
  const others = tests.filter((test) => test !== shown);
  const anchor = testAnchor(lab.lab, shown);
  const parts = [...testParts(lab, shown, options), ...tests.flatMap((test) => counterexampleParts(test, options))];
  if (others.length === 0) return { anchor, heading: testHeading(lab, shown), body: parts };
  const body = [
    `<p>For example: ${runName(shown)}</p>`,
    ...parts,
    `<details><summary>The ${others.length === 1 ? "other test" : `other ${others.length} tests`}</summary>`,
    `<ul>\n${others.map((test) => otherTest(lab, test, options)).join("\n")}\n</ul>\n</details>`,
  ];
  return { anchor, heading: causeHeading(lab, shown, tests), body };
}

/** Among equally well explained failures, it prefers one that the grader has replayed, and then the first. */
export function easiestToStudy(tests: readonly TestGrade[], { codeOf, timelineOf }: FailedTestOptions): TestGrade {
  const replayed = tests.filter((test) => test.failure && (timelineOf(test) ?? codeOf?.(test)));
  return bestExplained([...replayed, ...tests])!;
}

export function runName(test: TestGrade): string {
  return escape(extraRunName(test) ?? test.title);
}

function testHeading(lab: LabGrade, test: TestGrade): string {
  const { sign, word } = markFor(lab, test);
  const where = isMasked(test) || extraRunName(test) ? labsInWords([lab]) : `${lab.lab}/${test.scenario}`;
  return `${sign} ${runName(test)} <span class="faint">${escape(where)}, ${word}</span>`;
}

/**
 * Returns a group's heading. Without a diagnosis, it says only that the tests break the same law, as their causes may
 * differ.
 */
function causeHeading(lab: LabGrade, { failure }: TestGrade, tests: readonly TestGrade[]): string {
  const { sign, word } = markFor(lab, tests.find((test) => !keepsPoints(test)) ?? tests[0]);
  const shared = failure!.cause === failure!.violation.title ? "law" : "requirement";
  return `${sign} ${tests.length} ${tests.every(extraRunName) ? "extra runs" : "tests"} break the same ${shared}: ${escape(failure!.cause)} <span class="faint">${escape(labsInWords([lab]))}, ${word}</span>`;
}

function testParts(lab: LabGrade, test: TestGrade, options: FailedTestOptions): string[] {
  if (isMasked(test)) return [`<p>${HIDDEN_TEST_WORDS}</p>`];
  const why = [test.note, test.reason].flatMap((each) => (each === undefined ? [] : [`<p>${isolate(each)}</p>`]));
  const failure = test.failure === undefined ? [] : failureParts(lab, test, options);
  return [...why, ...failure, deductedRun(test)];
}

function counterexampleParts({ failure }: TestGrade, { impl }: FailedTestOptions): string[] {
  const counterexample = failure?.counterexample;
  if (counterexample === undefined) return [];
  return [
    `<p><b>A counterexample.</b> ${COUNTEREXAMPLE_WORDS}</p>`,
    `<ol class="story">\n${counterexample.story.map((sentence) => `<li>${isolate(sentence)}</li>`).join("\n")}\n</ol>`,
    `<p>Click the command to select all of it. ${escape(WHERE_TO_RUN)}</p>`,
    `<pre class="command" tabindex="0">${escape(counterexampleCommand(counterexample, impl))}</pre>`,
  ];
}

/** Names the run that counts against the whole lab part, if it isn't the one that is shown. */
function deductedRun({ cappedBy: run, failure }: TestGrade): string {
  if (run === undefined || [failure?.token, HIDDEN_TOKEN].includes(run.token)) return "";
  return `<p>Another run of this test counts against the whole lab part: <code>${escape(run.token)}</code>.</p>`;
}

/** Returns one line for a failed test whose cause is already explained under another test. */
function otherTest({ lab }: LabGrade, test: TestGrade, options: FailedTestOptions): string {
  const isWithheld = failedOnHiddenSeed(test) && !options.showHidden;
  const timeline = isWithheld ? undefined : options.timelineOf(test);
  const run = isWithheld ? "a hidden seed" : replayMarkup(test.failure!.token, options.impl);
  const link = timeline === undefined ? "" : ` <a href="${escape(timeline)}">Timeline</a>`;
  const free = test.points === 0 ? " (worth 0 points, so it costs nothing)" : "";
  return `<li id="${escape(testAnchor(lab, test))}">${runName(test)}${free}: ${run}${link}${deductedRun(test)}</li>`;
}

function textBlock(text: string): string {
  return text && `<pre class="message" tabindex="0">${escapeLines(text)}</pre>`;
}

function explanationParts(code: string, report: string): string[] {
  if (code === "") return [report];
  // An older kit stored only indented lines, without a cause.
  if (/^\s/.test(code)) return [report, `<p>Where to look first:</p>`, textBlock(code)];
  const [cause, ...frame] = code.split("\n");
  return [
    `<p><b>${isolate(cause)}</b></p>`,
    textBlock(frame.join("\n")),
    `<details><summary>The full report</summary>${report}</details>`,
  ];
}

function failureParts({ lab }: LabGrade, test: TestGrade, options: FailedTestOptions): string[] {
  const { token, message, outline = "", counterexample, isRepeated } = test.failure!;
  if (failedOnHiddenSeed(test) && !options.showHidden) {
    const more = `npx raftlab test ${lab}/${test.scenario} --seeds 1000${implOption(options.impl)}`;
    return [
      `<pre class="message">${escapeLines(outline)}</pre>`,
      ...(isRepeated ? [`<p>${harmNote({ harm: "repeated" })}</p>`] : []),
      `<p>This run’s seed is hidden, and so is everything that the program printed or threw.</p>`,
      ...(counterexample ? [] : [`<p>To look for the same failure, run more seeds: ${commandMarkup(more)}</p>`]),
    ];
  }
  const timeline = options.timelineOf(test);
  const link = timeline === undefined ? "" : ` <a href="${escape(timeline)}">Timeline of this run</a>`;
  const code = inFolder(options.codeOf?.(test) ?? "", options.folder);
  return [
    ...explanationParts(code, textBlock(inFolder(partsOfMessage({ message, token }).report, options.folder))),
    `<p>Replay: ${replayMarkup(token, options.impl)}${link}</p>`,
    ...(isOnline(lab) && !test.hidden ? [`<p>Browser: ${commandMarkup(linkCommand(token, options.impl))}</p>`] : []),
  ];
}
