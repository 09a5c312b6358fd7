/**
 * Formats the summary at the end of a test command's output: the points for each lab part, the tests that were not run,
 * and what to do next.
 *
 * A score is "measured" if all the runs that decide its points were played. Otherwise the summary counts tests instead.
 * A test's `shown` run is the one that its report is about, and a token is the text that replays a run.
 */
import { counted } from "../../base/text/counted";
import { formatFixed, joinShown, line, paragraph, shownLine, type Shown } from "../../base/text/shown";
import { sumBy } from "../../base/sum";
import { isOwnResult } from "../../course/own-scenario";
import type { ExplainedResult } from "../../explain/explain";
import { isStuck } from "../../run/order/early-stop";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import { replayCommand, testCommand } from "../run-commands";
import { isStepListRun } from "../narrative/listed-run";
import { fitToWidth } from "./wrap";
import { marginLines } from "./margins";
import { notExercisedLines } from "./marks";
import { describeLosses } from "./losses";
import { testCounts } from "./test-counts";
import { isCopyable, countRows, sentencesPart } from "./rows";
import { WIDTH } from "./width";
import { labName, labTitle, type LabNumbers } from "./test-lines";
import type { Paint } from "./paint";
import { LAB_POINTS } from "../../score/rules";
import { isMeasured, scoreLabs, type LabScore } from "../lab-scores";

export interface SummaryOptions {
  paint: Paint;
  /** The submission's folder, as the user typed it. */
  impl: string;
  width?: number;
  testCount?: ((lab: string) => number) | undefined;
  /** The failed or not-started test that the student should look at first. */
  first?: ExplainedResult | undefined;
  /** Returns the lab part that follows this one in the course, if any. */
  after?: ((lab: string) => string | undefined) | undefined;
  /** Returns the lines that say how to rehearse these lab parts, which have passed, and to submit the last one. */
  rehearsal?: ((labs: readonly string[]) => Shown[]) | undefined;
  /** The lab numbers of the student's course, if it uses a different handout. */
  numbers?: LabNumbers | undefined;
  /** Returns the points of a lab part's hidden tests, which the handout doesn't include. */
  hiddenPoints?: ((lab: string) => number) | undefined;
  /** Returns the names of a lab part's optional tests, which check more than the student's course requires. */
  beyond?: ((lab: string) => readonly string[]) | undefined;
}

export const HOW_TO_MEASURE = line`For points, use SEEDS=grade or --seeds grade.`;

/** Formats `Lab 2A: 70 of 100 points (6 failed: -30)`. If missing runs could change the points, it counts the tests. */
function resultLine(score: LabScore, suite: SuiteResult, options: SummaryOptions, columnsMax = Infinity): Shown {
  const { paint, width = WIDTH } = options;
  const { lab, pointsRun, earned } = score;
  const labTests = scoredTestsOf(suite, options).filter((each) => each.lab === lab);
  const painter = earned === pointsRun && labTests.every((each) => !each.penalizedBy) ? paint.good : paint.bad;
  const versions = isMeasured(score) ? pointsTexts(score, labTests) : countsTexts(score, labTests);
  const texts = versions.map((result) => line`Lab ${labName(lab)}: ${result}`);
  return painter(fitToWidth(texts.findLast(({ length }) => length <= columnsMax) ?? texts[0], width));
}

/** Returns the points without their losses, and with them. */
function pointsTexts(score: LabScore, tests: readonly ScenarioResult[]): Shown[] {
  const points = line`${score.earned} of ${score.points} points`;
  const losses = describeLosses(score, tests);
  return losses.length === 0 ? [points] : [points, line`${points} (${joinShown(losses, ", ")})`];
}

/** Returns ever longer versions of the test counts: the first term, the first two terms, and so on. */
function countsTexts(score: LabScore, tests: readonly ScenarioResult[]): Shown[] {
  const counts = [...testCounts(tests), ...(hasRunAllTests(score) ? [] : [line`others not run`])];
  return counts.map((_, i) => joinShown(counts.slice(0, i + 1), ", "));
}

/** Says how to get the points, unless tests are undecided or the user left some out. */
function howToMeasureLines(scores: readonly LabScore[], { scenarios, hasTakenLong }: SuiteResult): Shown[] {
  const isDecided = scenarios.every(({ verdict }) => verdict !== "unknown");
  const lacksSeeds = scores.some((score) => score.isEstimate && (hasRunAllTests(score) || hasTakenLong));
  return isDecided && lacksSeeds ? [HOW_TO_MEASURE] : [];
}

function deductionLines(score: LabScore, width: number): Shown[] {
  return isMeasured(score) ? score.deductions.map(({ reason }) => fitToWidth(line`  ${shownLine(reason)}`, width)) : [];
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

function isOptionalTest({ lab, scenario }: ScenarioResult, { beyond }: SummaryOptions): boolean {
  return beyond?.(lab).includes(scenario) ?? false;
}

/** Reports on the optional (`beyond`) tests. If a whole lab part ran without them, says how to run them. */
function optionalTestLines({ scenarios }: SuiteResult, scores: readonly LabScore[], options: SummaryOptions): Shown[] {
  const ran = scenarios.filter((each) => isOptionalTest(each, options));
  const skipped = scores.filter(hasRunAllTests).flatMap(({ lab }) => options.beyond?.(lab) ?? []);
  if (ran.length > 0 || skipped.length === 0) return countLines(line`Beyond your course`, ran, options.paint);
  return [line`Not run: ${counted(skipped.length, "test")} beyond your course (use BEYOND=1 or --beyond)`];
}

function hasRunAllTests({ points, pointsRun }: LabScore): boolean {
  return pointsRun === points;
}

/** Suggests the next step: rerun the first failing test, or rehearse and start the next lab part. */
function nextLines(suite: SuiteResult, scores: readonly LabScore[], options: SummaryOptions): Shown[] {
  const { first, impl } = options;
  // The report of a `todo` has already said what to write.
  if (first?.verdict === "not-started") return [];
  if (first !== undefined && (suite.scenarios.length === 1 || isOptionalTest(first, options))) return [];
  if (first !== undefined) {
    const { token } = first.shown!;
    if (isStepListRun(first.shown!))
      return [line`Fix this counterexample first:`, line`  ${replayCommand(token, impl)}`];
    return [line`Fix ${shownLine(token)} first. To run that test again:`, line`  ${testCommand(token, impl)}`];
  }
  return afterPassLines(scores, options);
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

function scoredTestsOf({ scenarios }: SuiteResult, options: SummaryOptions): ScenarioResult[] {
  return scenarios.filter((each) => !isOwnResult(each) && !isOptionalTest(each, options));
}

/** Reports how many tests have no result, and why: `21 not run (the tests were stopped)`. */
function describeNotRun(suite: SuiteResult, options: SummaryOptions): Shown[] {
  // `leftOut` counts the tests that were skipped because of an earlier result. A `fault` is a problem on the tester's
  // side.
  const { scenarios, leftOut = 0, isInterrupted, fault } = suite;
  const scoredTests = scoredTestsOf(suite, options);
  const totalTests = sumBy(scoreLabs(scoredTests), ({ lab }) => options.testCount?.(lab) ?? 0);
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

export function renderSummary(suite: SuiteResult, options: SummaryOptions): Shown {
  const { scenarios, wallMs } = suite;
  const { paint, width = WIDTH } = options;
  const scoredTests = scoredTestsOf(suite, options);
  const scores = scoreLabs(scoredTests, options.hiddenPoints);
  const lines = scores.flatMap((score) => [resultLine(score, suite, options), ...deductionLines(score, width)]);
  lines.push(
    ...howToMeasureLines(scores, suite),
    ...scores.flatMap(({ lab }) => hiddenLines(lab, options.hiddenPoints?.(lab))),
  );
  lines.push(...optionalTestLines(suite, scores, options), ...notExercisedLines(scenarios, width));
  lines.push(...countLines(line`Your scenarios`, scenarios.filter(isOwnResult), paint));
  // `followUps` counts the extra runs (with added faults) that followed a seed's own run.
  const runs = scenarios.flatMap((each) => each.runs).reduce((sum, { followUps = 0 }) => sum + 1 + followUps, 0);
  const ending = suite.isInterrupted ? ", stopped early" : "";
  const took = line`${counted(runs, "run")} of ${counted(scenarios.length, "test")} in ${formatFixed(wallMs / 1_000, 1)} s${ending}`;
  const notRunTexts = describeNotRun(suite, options);
  lines.push(
    took,
    ...(notRunTexts.length === 0 ? [] : [fitToWidth(line`Other tests: ${joinShown(notRunTexts, ", ")}`, width)]),
  );
  const margins = marginLines(scenarios, width);
  return paragraph([
    ...margins,
    ...(margins.length > 0 ? [line``] : []),
    ...lines,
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
export function briefSummaryRows(first: ExplainedResult, { impl, width = WIDTH }: SummaryOptions): number {
  return (isStuck(first) ? 2 : 1) + countRows([briefReplayLine(first.shown!.token, impl, width)], width);
}

/**
 * Returns the summary that follows the first failure: the result and the next command. Notes get whatever remains of
 * `rows`. If there are several lab parts, the lines of the others don't count toward `rows`.
 */
export function renderBriefSummary(suite: SuiteResult, options: SummaryOptions, rows: number): Shown {
  const { scenarios, leftOut = 0 } = suite;
  const { first, impl, paint, width = WIDTH } = options;
  const scores = scoreLabs(scoredTestsOf(suite, options), options.hiddenPoints);
  const what = scenarios.some(isOwnResult) ? line`Your scenarios` : line`Beyond your course`;
  const points = scores.map((score) => resultLine(score, suite, options, width));
  const replay = first?.verdict === "fail" ? [briefReplayLine(first.shown!.token, impl, width)] : [];
  const notRunTexts = describeNotRun(suite, options);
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
