/**
 * Assembles the summary at the end of a test command's output, in a full and a brief form: the result of each lab part,
 * the tests that were not run, and what to do next.
 */
import { counted } from "../../base/text/counted";
import { formatFixed, joinShown, line, paragraph, type Shown, shownLine } from "../../base/text/shown";
import { sumBy } from "../../base/sum";
import { isOwnResult } from "../../course/own-scenario";
import { isStuck } from "../../run/order/early-stop";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import { replayCommand, testCommand } from "../run-commands";
import { fitToWidth, WIDTH } from "./wrap";
import { marginLines } from "./timer-advice";
import { notExercisedLines } from "./marks";
import { isCopyable, countRows, sentencesPart } from "./rows";
import { labName, labTitle, type LabNumbers } from "./test-lines";
import { deductionLines, scoreLine } from "./score-line";
import type { Paint } from "./paint";
import { LAB_POINTS } from "../../score/round-points";
import { hasRunAllTests, scoreLabs, type LabScore } from "../lab-scores";
import { isStepListRun } from "../narrative/whole-run";

export interface SummaryOptions {
  /** The submission's folder, as the user typed it. */
  impl: string;
  /** The failed or not-started test that the student should look at first. */
  first?: ScenarioResult | undefined;
  /** Returns the lab part that follows this one in the course, if any. */
  after?: ((lab: string) => string | undefined) | undefined;
  /** Returns the lines that say how to rehearse these lab parts, which have passed, and to submit the last one. */
  rehearsal?: ((labs: readonly string[]) => Shown[]) | undefined;
  /** The lab numbers of the student's course, if it uses a different handout. */
  numbers?: LabNumbers | undefined;
  /** Returns the names of a lab part's optional tests, which check more than the student's course requires. */
  beyond?: ((lab: string) => readonly string[]) | undefined;
  paint: Paint;
  width?: number;
  /** Returns the number of a lab part's tests. */
  testCount?: ((lab: string) => number) | undefined;
  /** Returns the points of a lab part's hidden tests, which the handout doesn't include. */
  hiddenPoints?: ((lab: string) => number) | undefined;
}

export const HOW_TO_MEASURE = line`For points, use SEEDS=grade or --seeds grade.`;

/** Says how to get the points if only missing seeds keep them unknown. */
function howToMeasureLines(scores: readonly LabScore[], { scenarios, hasTakenLong }: SuiteResult): Shown[] {
  const isDecided = scenarios.every(({ verdict }) => verdict !== "unknown");
  const lacksSeeds = scores.some((score) => score.isEstimate && (hasRunAllTests(score) || hasTakenLong));
  return isDecided && lacksSeeds ? [HOW_TO_MEASURE] : [];
}

export function hiddenLines(lab: string, points = 0): Shown[] {
  return points === 0
    ? []
    : [line`Lab ${labName(lab)} also has hidden tests, worth ${points} of its ${LAB_POINTS} points.`];
}

/** Reports how many tests passed, for tests that are worth no points. */
function countLines(what: Shown, results: readonly ScenarioResult[], paint: Paint): Shown[] {
  const passed = results.filter(({ verdict }) => verdict === "pass").length;
  const painter = passed === results.length ? paint.good : paint.bad;
  return results.length === 0 ? [] : [painter(line`${what}: ${passed} of ${results.length} passed`)];
}

/** Reports on the optional tests. If a whole lab part ran without them, says how to run them. */
function optionalTestLines(
  ran: readonly ScenarioResult[],
  scores: readonly LabScore[],
  options: SummaryOptions,
): Shown[] {
  const skipped = scores.filter(hasRunAllTests).flatMap(({ lab }) => options.beyond?.(lab) ?? []);
  if (ran.length > 0 || skipped.length === 0) return countLines(line`Beyond your course`, ran, options.paint);
  return [line`Not run: ${counted(skipped.length, "test")} beyond your course (use BEYOND=1 or --beyond)`];
}

/** Sorts a suite's tests into the student's own, the optional ones, and those that earn points. */
function sortTests({ scenarios }: SuiteResult, { beyond }: SummaryOptions) {
  const {
    own = [],
    optional = [],
    scored = [],
  } = Object.groupBy(scenarios, (test) =>
    isOwnResult(test) ? "own" : beyond?.(test.lab).includes(test.scenario) ? "optional" : "scored",
  );
  return { own, optional, scored };
}

/** Formats `40 runs of 25 tests in 1.5 s`. */
function durationLine({ scenarios, wallMs, isInterrupted }: SuiteResult): Shown {
  // `followUps` counts the extra runs (with added faults) that followed a seed's own run.
  const runs = sumBy(
    scenarios.flatMap((each) => each.runs),
    ({ followUps = 0 }) => 1 + followUps,
  );
  const ending = isInterrupted ? ", stopped early" : "";
  return line`${counted(runs, "run")} of ${counted(scenarios.length, "test")} in ${formatFixed(wallMs / 1_000, 1)} s${ending}`;
}

export function renderSummary(suite: SuiteResult, options: SummaryOptions): Shown {
  const { paint, width = WIDTH, hiddenPoints } = options;
  const { own, optional, scored } = sortTests(suite, options);
  const scores = scoreLabs(scored, hiddenPoints);
  const margins = marginLines(suite.scenarios, width);
  const notRun = describeNotRun(suite, scored, options.testCount);
  return paragraph([
    ...(margins.length > 0 ? [...margins, line``] : []),
    ...scores.flatMap((score) => [scoreLine(score, scored, options), ...deductionLines(score, width)]),
    ...howToMeasureLines(scores, suite),
    ...scores.flatMap(({ lab }) => hiddenLines(lab, hiddenPoints?.(lab))),
    ...optionalTestLines(optional, scores, options),
    ...notExercisedLines(suite.scenarios, width),
    ...countLines(line`Your scenarios`, own, paint),
    durationLine(suite),
    ...(notRun.length > 0 ? [fitToWidth(line`Other tests: ${joinShown(notRun, ", ")}`, width)] : []),
    ...nextLines(suite, scores, options),
  ]);
}

/** Returns the line with the command that repeats a run. A placeholder stands for a very long path. */
export function briefReplayLine(token: string, impl: string, width = WIDTH): Shown {
  const [replay, short] = [impl, "FOLDER"].map((folder) => line`Replay: ${replayCommand(token, folder)}`);
  return isCopyable(replay, width) ? replay : short;
}

/**
 * Returns the minimum height of {@link renderBriefSummary} for one lab part. A stuck run needs a note on the skipped
 * tests.
 */
export function briefSummaryRows(first: ScenarioResult, { impl, width = WIDTH }: SummaryOptions): number {
  return (isStuck(first) ? 2 : 1) + countRows([briefReplayLine(first.shown!.token, impl, width)], width);
}

/**
 * Returns the summary that follows the first failure: the result and the next command. Notes get whatever remains of
 * `rows`. If there are several lab parts, the lines of the others don't count toward `rows`.
 */
export function renderBriefSummary(suite: SuiteResult, options: SummaryOptions, rows: number): Shown {
  const { scenarios, leftOut = 0 } = suite;
  const { first, impl, paint, width = WIDTH } = options;
  const { own, scored } = sortTests(suite, options);
  const scores = scoreLabs(scored, options.hiddenPoints);
  const what = own.length > 0 ? line`Your scenarios` : line`Beyond your course`;
  const points = scores.map((score) => scoreLine(score, scored, options, width));
  const replay = first?.verdict === "fail" ? [briefReplayLine(first.shown!.token, impl, width)] : [];
  const notRunTexts = describeNotRun(suite, scored, options.testCount);
  const hasMore = scenarios.filter(({ verdict }) => verdict !== "pass").length + leftOut > 1;
  const notes = [
    ...notRunTexts.map((text, i) => line`${i === 0 ? "Other tests: " : ""}${text}.`),
    ...(hasMore ? [line`See all with ALL=1 or --all.`] : []),
    ...howToMeasureLines(scores, suite),
  ];
  return paragraph([
    ...(replay.length === 0 ? [line``] : []),
    ...sentencesPart(notes, width)(rows - 1 - countRows(replay, width)),
    ...(points.length > 0 ? points : countLines(what, scenarios, paint)),
    ...replay,
  ]);
}

/** Returns terms for the tests without a result, such as `21 not run (the tests were stopped)`. */
function describeNotRun(
  suite: SuiteResult,
  scoredTests: readonly ScenarioResult[],
  testCount?: (lab: string) => number,
): Shown[] {
  // `leftOut` counts the tests that were skipped because of an earlier result. A `fault` is a problem on the tester's
  // side.
  const { scenarios, leftOut = 0, isInterrupted, fault } = suite;
  const labs = new Set(scoredTests.map(({ lab }) => lab));
  const totalTests = sumBy([...labs], (lab) => testCount?.(lab) ?? 0);
  const missing = totalTests - scoredTests.length;
  if (isInterrupted || fault !== undefined) {
    const count = Math.max(0, missing) + scenarios.filter(isUnfinished).length;
    return count === 0 ? [] : [line`${count} not run (the tests were stopped)`];
  }
  return [
    ...(leftOut > 0 ? [line`${leftOut} not run (${whyLeftOut(suite)})`] : []),
    ...(missing > leftOut ? [line`${missing - leftOut} not run (not selected)`] : []),
  ];
}

function whyLeftOut({ scenarios, problems, hasTakenLong }: SuiteResult): Shown {
  if (problems.length > 0) return line`the code doesn't compile`;
  // Look at the last complete test. An incomplete result, from a failure that was reported early, may come after the
  // test that ended the suite.
  const last = scenarios.findLast(({ isComplete }) => isComplete);
  if (last !== undefined && isStuck(last)) return line`a server got stuck or used too many resources`;
  return hasTakenLong ? line`the failed runs took too long` : line`you asked to stop at a failure`;
}

function isUnfinished({ verdict, isComplete }: ScenarioResult): boolean {
  return verdict === "unknown" && !isComplete;
}

/**
 * Tells a student what to do after a test command. A test's `shown` run is the one that its report is about.
 *
 * Suggests the next step: rerun the first failing test, or rehearse and start the next lab part.
 */
function nextLines(suite: SuiteResult, scores: readonly LabScore[], options: SummaryOptions): Shown[] {
  const { first, impl, beyond } = options;
  if (first === undefined) return afterPassLines(scores, options);
  // The report of a `todo` has already said what to write.
  if (first.verdict === "not-started") return [];
  if (suite.scenarios.length === 1 || beyond?.(first.lab).includes(first.scenario)) return [];
  const { token } = first.shown!;
  if (isStepListRun(first.shown!)) return [line`Fix this counterexample first:`, line`  ${replayCommand(token, impl)}`];
  return [line`Fix ${shownLine(token)} first. To run that test again:`, line`  ${testCommand(token, impl)}`];
}

function afterPassLines(scores: readonly LabScore[], { after, numbers, rehearsal }: SummaryOptions): Shown[] {
  const last = scores.at(-1);
  const isDone =
    last !== undefined && hasRunAllTests(last) && scores.every(({ earned, pointsRun }) => earned === pointsRun);
  if (!isDone) return [];
  const offer = rehearsal?.(scores.map(({ lab }) => lab)) ?? [];
  const next = after?.(last.lab);
  if (next === undefined) return offer;
  const handout = numbers === undefined ? line`labs/${shownLine(next)}/README.md` : line`your course's handout`;
  return [...offer, line`Next: ${labTitle(next, numbers)}. Read ${handout}.`];
}
