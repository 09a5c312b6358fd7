/** The last lines of a report: the points, the tests that were not run, and what to do next. */
import { sumBy } from "../../base/sum";
import { counted } from "../../base/text/counted";
import { isOwnResult } from "../../course/own-scenario";
import type { ExplainedResult } from "../../explain/explain";
import type { Verdict } from "../../run/outcome";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import { fixed, joined, line, paragraph, shown, shownLine, type Shown } from "../../base/text/shown";
import { isStuck } from "../../run/order/early-stop";
import { testCommand } from "../run-commands";
import { fitted } from "./fitted";
import { notExercisedLines } from "./marks";
import { mistakeSentences } from "./mistakes";
import { clipped } from "./rows";
import { WIDTH } from "./width";
import { labName, labTitle, type LabNumbers } from "./test-lines";
import type { Paint } from "./paint";
import { whyCapped } from "../../score/part-score";
import { rounded } from "../../score/rounded";
import { LAB_POINTS } from "../../score/rules";
import { isRounding } from "../../score/scale";
import { labScore, labScores, type LabScore } from "../lab-scores";

export interface SummaryOptions {
  paint: Paint;
  /** The submission's folder, as the user typed it. */
  impl: string;
  width?: number;
  testCount?: ((lab: string) => number) | undefined;
  /** The failed or not-started test that the student should look at first. */
  first?: ExplainedResult | undefined;
  after?: ((lab: string) => string | undefined) | undefined;
  /** The lab numbers of the student's course, if it uses a different handout. */
  numbers?: LabNumbers | undefined;
  /** Returns the points of a lab part's hidden tests, which the handout doesn't include. */
  hiddenPoints?: ((lab: string) => number) | undefined;
  /** Returns the names of a lab part's optional tests, which check more than the student's course requires. */
  beyond?: ((lab: string) => readonly string[]) | undefined;
}

/** Completes a sentence about an estimated score. */
export const HOW_TO_BE_EXACT = line`exact with SEEDS=grade or --seeds grade`;

/** Formats `Lab 2A: 70 of 100 points`. If missing runs could change the score, it says so. */
function pointsLine(score: LabScore, suite: SuiteResult, options: SummaryOptions): Shown {
  const { paint } = options;
  const { lab, pointsRun, earned } = score;
  const own = countedOf(suite, options).filter((each) => each.lab === lab);
  const painter = earned === pointsRun && own.every((each) => !each.cappedBy) ? paint.good : paint.bad;
  const undecided = own.filter(({ verdict }) => verdict === "unknown").length;
  const open = undecided === 0 ? "" : line`, with ${counted(undecided, "test")} undecided`;
  const sum = score.isEstimate
    ? estimateOf(score, undecided, suite.hasTakenLong ?? false)
    : line`${amountOf(score)}${deductedIn(score, own)}`;
  return painter(line`Lab ${labName(lab)}: ${sum}${open}`);
}

function amountOf({ points, earned, atLeast }: LabScore): Shown {
  return line`${atLeast === undefined ? earned : line`at least ${atLeast}`} of ${points} points`;
}

function estimateOf(score: LabScore, undecided: number, hasTakenLong: boolean): Shown {
  const { earned, points, pointsRun } = score;
  const isRange = hasTakenLong && !isWhole(score);
  const amount = isRange ? line`${earned} to ${earned + points - pointsRun}` : line`${earned} of ${points}`;
  if (!isRange && (!isWhole(score) || undecided > 0)) return line`${amount} points so far`;
  return line`about ${amount} ${score.isBeforeAudits ? "before audits" : "points"} (${HOW_TO_BE_EXACT})`;
}

function deductedIn({ earned, deductions, cap }: LabScore, tests: readonly ScenarioResult[]): Shown {
  if (deductions.length === 0) return line``;
  if (cap !== undefined)
    return line` (capped because ${shown(whyCapped(tests.find((each) => each.cappedBy)!.cappedBy!))})`;
  const deducted = rounded(sumBy(deductions, (each) => each.points));
  return line` (${rounded(earned + deducted)} from the tests, less ${deducted} in deductions)`;
}

/** Lists the scale's deductions. An estimate leaves out the rounding. */
function deductionLines({ deductions, cap, isEstimate }: LabScore, width: number): Shown[] {
  if (cap !== undefined) return [];
  const listed = deductions.filter((each) => !(isEstimate && isRounding(each)));
  return listed.map(({ reason }) => fitted(line`  ${shownLine(reason)}`, width));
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

function isBeyond({ lab, scenario }: ScenarioResult, { beyond }: SummaryOptions): boolean {
  return beyond?.(lab).includes(scenario) ?? false;
}

/** Reports on the optional (`beyond`) tests. If a whole lab part ran without them, says how to run them. */
function beyondLines({ scenarios }: SuiteResult, scores: readonly LabScore[], options: SummaryOptions): Shown[] {
  const ran = scenarios.filter((each) => isBeyond(each, options));
  const left = scores.filter(isWhole).flatMap(({ lab }) => options.beyond?.(lab) ?? []);
  if (ran.length > 0 || left.length === 0) return countLines(line`Beyond your course`, ran, options.paint);
  return [line`Not run: ${counted(left.length, "test")} beyond your course (use BEYOND=1 or --beyond)`];
}

function isWhole({ points, pointsRun }: LabScore): boolean {
  return pointsRun === points;
}

/** Suggests the next step: rerun the first failing test, or start the next lab part. */
function nextLines(suite: SuiteResult, scores: readonly LabScore[], options: SummaryOptions): Shown[] {
  const { first, impl, after, numbers } = options;
  if (first?.verdict === "not-started") return [];
  if (first !== undefined && (suite.scenarios.length === 1 || isBeyond(first, options))) return [];
  if (first !== undefined) {
    const { token } = first.shown!;
    return [line`Fix ${shownLine(token)} first. To run only that test:`, line`  ${testCommand(token, impl)}`];
  }
  const last = scores.at(-1);
  const isDone = last !== undefined && isWhole(last) && scores.every(({ earned, pointsRun }) => earned === pointsRun);
  const next = isDone ? after?.(last.lab) : undefined;
  if (next === undefined) return [];
  const handout = numbers === undefined ? line`labs/${shownLine(next)}/README.md` : line`your course's handout`;
  return [line`Next: ${labTitle(next, numbers)}. Read ${handout}.`];
}

function countedOf({ scenarios }: SuiteResult, options: SummaryOptions): ScenarioResult[] {
  return scenarios.filter((each) => !isOwnResult(each) && !isBeyond(each, options));
}

/** Reports how many tests have no result, and why: `21 not run (the tests were stopped)`. */
function notRun(suite: SuiteResult, options: SummaryOptions): Shown[] {
  const { scenarios, leftOut = 0, isInterrupted, fault } = suite;
  const counting = countedOf(suite, options);
  const all = labScores(counting).reduce((sum, { lab }) => sum + (options.testCount?.(lab) ?? 0), 0);
  const missing = all - counting.length;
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
  if (isStuck(scenarios.at(-1)!)) return line`a server got stuck or used too many resources`;
  return hasTakenLong ? line`the failed runs took long` : line`you asked to stop at a failure`;
}

function isUnfinished({ verdict, isComplete }: ScenarioResult): boolean {
  return verdict === "unknown" && !isComplete;
}

export function summaryText(suite: SuiteResult, options: SummaryOptions): Shown {
  const { scenarios, wallMs } = suite;
  const { paint, width = WIDTH } = options;
  const counting = countedOf(suite, options);
  const scores = labScores(counting, options.hiddenPoints);
  const lines = scores.flatMap((score) => [pointsLine(score, suite, options), ...deductionLines(score, width)]);
  lines.push(...scores.flatMap(({ lab }) => hiddenLines(lab, options.hiddenPoints?.(lab))));
  lines.push(...beyondLines(suite, scores, options), ...notExercisedLines(scenarios, width));
  lines.push(...countLines(line`Your scenarios`, scenarios.filter(isOwnResult), paint));
  const runs = scenarios.flatMap((each) => each.runs).reduce((sum, { followUps = 0 }) => sum + 1 + followUps, 0);
  const ending = suite.isInterrupted ? ", stopped early" : "";
  const took = line`${counted(runs, "run")} of ${counted(scenarios.length, "test")} in ${fixed(wallMs / 1_000, 1)} s${ending}`;
  const left = notRun(suite, options);
  lines.push(took, ...(left.length === 0 ? [] : [fitted(line`Other tests: ${joined(left, ", ")}`, width)]));
  return paragraph([...lines, ...nextLines(suite, scores, options)]);
}

const OTHERS_ROWS = 2;
/** The height of {@link briefSummary} for one lab part. It starts with a blank line if it has a row to spare. */
export const BRIEF_SUMMARY_ROWS = { least: 2, most: 1 + OTHERS_ROWS + 1 };

/** Says where the missing points went. */
function othersLines(
  suite: SuiteResult,
  results: readonly ExplainedResult[],
  options: SummaryOptions,
  rows: number,
): Shown[] {
  const { first, width = WIDTH } = options;
  const others = suite.scenarios.filter(({ lab, scenario }) => lab !== first!.lab || scenario !== first!.scenario);
  const count = (verdict: Verdict, words: Shown): Shown[] => {
    const { length } = others.filter((each) => each.verdict === verdict && !isUnfinished(each));
    return length === 0 ? [] : [line`${length} ${words}`];
  };
  const counts = [
    ...count("not-started", line`not started`),
    ...count("unknown", line`unknown`),
    ...notRun(suite, options),
  ];
  const { cap } = labScore(
    first!.lab,
    suite.scenarios.filter(({ lab }) => lab === first!.lab),
  );
  const hasMore = others.length + (suite.leftOut ?? 0) > 0;
  const costs = hasMore ? mistakeSentences(first!, results, cap) : [];
  const rest = counts.length === 0 ? [] : [line`Other tests: ${joined(counts, ", ")}.`];
  // If only one sentence fits, it must be the one that accounts for most points.
  const sentences = suite.leftOut ? [...rest, ...costs] : [...costs, ...rest];
  const withAdvice = clipped([joined([...sentences, line`See all with ALL=1 or --all.`], " ")], Infinity, width);
  if (hasMore && withAdvice.length <= rows) return withAdvice;
  const forms = sentences.map((_, i) => clipped([joined(sentences.slice(0, i + 1), " ")], Infinity, width));
  return forms.findLast(({ length }) => length <= rows) ?? clipped(sentences.slice(0, 1), rows, width);
}

/** Returns the summary that follows the first failure: what it and the other failures cost, then the points. */
export function briefSummary(
  suite: SuiteResult,
  results: readonly ExplainedResult[],
  options: SummaryOptions,
  rows: number,
): Shown {
  const { scenarios } = suite;
  const { first, paint, width = WIDTH } = options;
  const counting = countedOf(suite, options);
  const points = labScores(counting, options.hiddenPoints).map((score) => pointsLine(score, suite, options));
  const what = scenarios.some(isOwnResult) ? line`Your scenarios` : line`Beyond your course`;
  const scores = points.length > 0 ? points : countLines(what, scenarios, paint);
  // If the printed failure came from an earlier suite of the same command, this suite's summary gets only one row.
  if (scenarios.every(({ lab }) => lab !== first!.lab))
    return paragraph(clipped([joined([...scores, ...notRun(suite, options)], ", ")], 1, width));
  const others = othersLines(suite, results, options, rows > OTHERS_ROWS ? OTHERS_ROWS : 1);
  return paragraph([...(others.length + 1 < rows ? [line``] : []), ...others, ...scores]);
}
