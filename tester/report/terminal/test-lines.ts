/** Formats tests as one line each: passed tests in a table, and the others grouped by cause. */
import {
  alignRight,
  cutShown,
  formatFixed,
  joinShown,
  line,
  padded,
  shown,
  shownLine,
  type Shown,
} from "../../base/text/shown";
import { shortToken } from "../run-commands";
import { counted } from "../../base/text/counted";
import type { ScenarioResult } from "../../run/result";
import { formatSeconds } from "../../engine/trace/event";
import { filterEdits, parseEdits } from "../../engine/trace/edit";
import { fitToWidth } from "./wrap";
import type { Paint } from "./paint";
import { WIDTH } from "./width";
import type { ExplainedResult } from "../../explain/explain";
import { describeSkippedSteps } from "../narrative/listed-run";
import { parseFrame } from "../../engine/trace/stack-frame";
import { walkName } from "./failure-name";

/** Test titles in the table are truncated to this width, so that a line fits in 80 columns. */
const TITLE_WIDTH = 41;
const COLUMNS = [
  ["time", 8],
  ["RPCs", 6],
  ["bytes", 9],
  ["commits", 8],
] as const;

export function labName(lab: string): Shown {
  return shownLine(lab.toUpperCase());
}

/** The numbers that a student's own course gives to lab parts. */
export type LabNumbers = Readonly<Record<string, string | undefined>>;

/** Formats `Lab 2A` or `Lab 2A (your Lab 3A)`. */
export function labTitle(lab: string, numbers?: LabNumbers): Shown {
  const number = numbers?.[lab];
  return line`Lab ${labName(lab)}${number === undefined ? "" : line` (your Lab ${shownLine(number)})`}`;
}

/** Returns the header of a lab part's table. The table's numbers come from each test's first run. */
export function tableHead(lab: string, numbers?: LabNumbers): Shown {
  const names = COLUMNS.map(([name, width]) => alignRight(line`${name}`, width));
  return line`${padded(labTitle(lab, numbers), TITLE_WIDTH + 8)}${joinShown(names, "")}`;
}

/** Formats a row such as `Passed initial election 3.1 s 58 16840 0`. */
export function passedLine({ title, runs }: ScenarioResult, paint: Paint): Shown {
  const { virtualUs, rpcs, bytes, commits } = runs[0].stats;
  const values = [line`${formatFixed(virtualUs / 1_000_000, 1)} s`, rpcs, bytes, commits];
  const numbers = values.map((value, i) => alignRight(value, COLUMNS[i][1]));
  const isWalk = filterEdits(parseEdits(runs[0].edits), "walk").length > 0;
  const subject = isWalk ? walkName(runs[0].edits) : shownLine(title);
  const name = padded(cutShown(subject, TITLE_WIDTH), TITLE_WIDTH);
  return line`${paint.good(line`Passed`)}  ${name}${joinShown(numbers, "")}`;
}

/**
 * Returns a lab part's table in at most `rows` lines (minimum 2). If some tests don't fit, the last line counts them.
 */
export function passedTable(
  results: readonly ScenarioResult[],
  rows: number,
  paint: Paint,
  numbers?: LabNumbers,
): Shown[] {
  const listed = results.length < rows ? results : results.slice(0, Math.max(0, rows - 2));
  const omitted = results.length - listed.length;
  const more = line`${paint.good(line`Passed`)}  ${listed.length === 0 ? counted(omitted, "test") : counted(omitted, "more test")}. See all with ALL=1 or --all.`;
  const lines = listed.flatMap((result) => [passedLine(result, paint), ...describeSkippedSteps(result.shown)]);
  return [paint.faint(tableHead(results[0].lab, numbers)), ...lines, ...(omitted === 0 ? [] : [more])];
}

export function passedCount(results: readonly ScenarioResult[], paint: Paint): Shown {
  return line`${paint.good(line`Passed`)}  ${counted(results.length, "test")} of Lab ${labName(results[0].lab)}`;
}

/** Returns the first broken rule, if the run's events prove it. */
function certainCause({ runReport }: ExplainedResult): string | undefined {
  const failure = runReport?.failure;
  return failure?.origin?.isCertain === true ? failure.cause : undefined;
}

/**
 * Returns the cause for a group's heading. It includes the source location, so that different errors form different
 * groups.
 */
function describeCause(result: ExplainedResult): Shown {
  const cause = certainCause(result);
  if (cause !== undefined) return line`, broken first: ${shownLine(cause)}`;
  const { title = "", frames = [] } = result.shown?.violation ?? {};
  const place = parseFrame(frames.at(0));
  return line`${place === undefined ? "" : line`, at ${shownLine(place.file)}:${place.line}`}: ${shownLine(title)}`;
}

/** Returns the reason that a test earned no points. Tests with the same reason are grouped. */
function describeReason(result: ExplainedResult): Shown {
  const { verdict, shown: run, isComplete } = result;
  if (run === undefined) return line`Not run`;
  if (verdict === "fail") return line`FAILED in Lab ${labName(result.lab)}${describeCause(result)}`;
  if (verdict === "not-started") return line`Not started: ${shown(run.violation?.what ?? "")}`;
  return isComplete ? line`Unknown: ${shown(run.reason ?? "no verdict")}` : line`Stopped early`;
}

/** Formats the virtual time of the failure and the run's token: `5.089 s 2a/re-election/1`. */
function runLine({ lab, scenario, shown: run }: ExplainedResult): Shown {
  const at = run?.violation === undefined ? line`` : formatSeconds(run.violation.atUs);
  return line`  ${alignRight(at, 10)}  ${shortToken(run?.token ?? `${lab}/${scenario}`)}`;
}

/** Lists the tests that didn't pass, one per line, grouped by reason. */
export function groupedLines(results: readonly ExplainedResult[], paint: Paint, width = WIDTH): Shown[] {
  return [...Map.groupBy(results, describeReason)].flatMap(([reason, members]) => {
    const painter = members[0].verdict === "fail" ? paint.bad : paint.doubt;
    return [painter(fitToWidth(reason, width)), ...members.map(runLine)];
  });
}
