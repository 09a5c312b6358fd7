/** Explains a group of failed tests to their author: one run in full, and how to replay the others. */
import { isOnline } from "../../../course/registry";
import { DEFAULT_IMPL, linkCommand } from "../../../report/run-commands";
import { escape, escapeLines, isolate } from "../../../report/markup";
import { COUNTEREXAMPLE_WORDS, counterexampleCommand } from "../../counterexamples";
import { failedOnHiddenSeed, HIDDEN_TOKEN, HIDDEN_TEST_WORDS, isMasked } from "../../hidden";
import type { LabGrade, TestGrade } from "../../result";
import { keepsPoints } from "../../sheet";
import { commandMarkup, replayMarkup, faint } from "../markup";
import type { FailedTests } from "./losses";
import { labsInWords, markFor, testAnchor } from "./words";

export interface FailedTestOptions {
  /** The submission's folder for use in commands. Only the instructor's page has it. */
  impl?: string | undefined;
  /**
   * Whether to show runs with hidden seeds in full. Never set this for students if a later class will use the same
   * salt.
   */
  showHidden: boolean;
  /** Returns the link to the timeline of a test's failed run, or undefined if there is none. */
  timelineOf: (test: TestGrade) => string | undefined;
  /** Returns the code that a replay of a test's failed run shows, or undefined if the grader didn't look for it. */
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
  const parts = testParts(lab, shown, options);
  if (others.length === 0) return { anchor, heading: testHeading(lab, shown), body: parts };
  const body = [
    `<p>For example: <b>${escape(shown.title)}</b> ${faint(`${lab.lab}/${shown.scenario}`)}</p>`,
    ...parts,
    `<details><summary>The ${others.length === 1 ? "other test" : `other ${others.length} tests`}</summary>`,
    `<ul>\n${others.map((test) => otherTest(lab, test, options)).join("\n")}\n</ul>\n</details>`,
  ];
  return { anchor, heading: causeHeading(lab, shown, tests), body };
}

/** Prefers a test with points, then a failure with a counterexample or a public seed, and then one with a timeline. */
function easiestToStudy(all: readonly TestGrade[], { timelineOf }: FailedTestOptions): TestGrade {
  const counted = all.filter(({ points }) => points > 0);
  const tests = counted.length > 0 ? counted : all;
  const hasTimeline = (test: TestGrade): boolean => test.failure !== undefined && timelineOf(test) !== undefined;
  const open = tests.filter((test) => !failedOnHiddenSeed(test));
  const shrunk = tests.find(({ failure }) => failure?.counterexample !== undefined);
  return shrunk ?? open.find(hasTimeline) ?? open.at(0) ?? tests.find(hasTimeline) ?? tests[0];
}

function testHeading(lab: LabGrade, test: TestGrade): string {
  const { sign, word } = markFor(lab, test);
  const where = isMasked(test) ? labsInWords([lab]) : `${lab.lab}/${test.scenario}`;
  return `${sign} ${escape(test.title)} <span class="faint">${escape(where)}, ${word}</span>`;
}

/**
 * Returns a group's heading. Without a diagnosis, it says only that the tests break the same law, as their causes may
 * differ.
 */
function causeHeading(lab: LabGrade, { failure }: TestGrade, tests: readonly TestGrade[]): string {
  const { sign, word } = markFor(lab, tests.find((test) => !keepsPoints(test)) ?? tests[0]);
  const shared = failure!.cause === failure!.violation.title ? "law" : "requirement";
  return `${sign} ${tests.length} tests break the same ${shared}: ${escape(failure!.cause)} <span class="faint">${escape(labsInWords([lab]))}, ${word}</span>`;
}

function testParts(lab: LabGrade, test: TestGrade, options: FailedTestOptions): string[] {
  if (isMasked(test)) return [`<p>${HIDDEN_TEST_WORDS}</p>`];
  const why = [test.note, test.reason].flatMap((each) => (each === undefined ? [] : [`<p>${isolate(each)}</p>`]));
  const failure = test.failure === undefined ? [] : failureParts(lab, test, options);
  return [...why, ...failure, ...counterexampleParts(test, options), deductedRun(test)];
}

function counterexampleParts({ failure }: TestGrade, { impl }: FailedTestOptions): string[] {
  const counterexample = failure?.counterexample;
  if (counterexample === undefined) return [];
  return [
    `<p><b>A counterexample.</b> ${COUNTEREXAMPLE_WORDS}</p>`,
    `<ol class="story">\n${counterexample.story.map((sentence) => `<li>${isolate(sentence)}</li>`).join("\n")}\n</ol>`,
    `<p>Click the command to select all of it, and run it in your repository:</p>`,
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
  const run = isWithheld ? "a hidden seed" : replayMarkup(test.failure!.token, options.impl ?? DEFAULT_IMPL);
  const link = timeline === undefined ? "" : ` <a href="${escape(timeline)}">Timeline</a>`;
  const free = test.points === 0 ? " (worth 0 points, so it costs nothing)" : "";
  return `<li id="${escape(testAnchor(lab, test))}">${escape(test.title)}${free}: ${run}${link}${deductedRun(test)}</li>`;
}

/** Removes the replay command from a message. The page adds its own, with the right folder. */
function withoutReplay(message: string): string {
  const end = message.lastIndexOf("\n  Replay:");
  return end < 0 ? message : message.slice(0, end).trimEnd();
}

function failureParts({ lab }: LabGrade, test: TestGrade, options: FailedTestOptions): string[] {
  const { token, message, outline = "", counterexample } = test.failure!;
  if (failedOnHiddenSeed(test) && !options.showHidden) {
    const more = `npx raftlab test ${lab}/${test.scenario} --seeds 1000`;
    return [
      `<pre class="message">${escapeLines(outline)}</pre>`,
      `<p>This run’s seed is hidden, and so is everything that the program printed or threw.</p>`,
      ...(counterexample ? [] : [`<p>To look for the same failure, run more seeds: ${commandMarkup(more)}</p>`]),
    ];
  }
  const timeline = options.timelineOf(test);
  const link = timeline === undefined ? "" : ` <a href="${escape(timeline)}">Timeline of this run</a>`;
  const code = options.codeOf?.(test);
  return [
    `<pre class="message" tabindex="0">${escapeLines(withoutReplay(message))}</pre>`,
    ...(code === undefined
      ? []
      : [`<p>Where to look first:</p>`, `<pre class="message" tabindex="0">${escapeLines(code)}</pre>`]),
    `<p>Token <code>${escape(token)}</code>.${link}</p>`,
    `<p>Replay: ${replayMarkup(token, options.impl ?? DEFAULT_IMPL)}</p>`,
    ...(isOnline(lab) && !test.hidden
      ? [`<p>Browser: ${commandMarkup(linkCommand(token, options.impl ?? DEFAULT_IMPL))}</p>`]
      : []),
  ];
}
