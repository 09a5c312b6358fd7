/** Formats the table of a lab part's passed tests, with one line for each test, and the names of lab parts. */
import {
  alignRight,
  cutShown,
  formatFixed,
  joinShown,
  line,
  padded,
  shownLine,
  type Shown,
} from "../../base/text/shown";
import { counted } from "../../base/text/counted";
import type { ScenarioResult } from "../../run/result";
import { filterEdits, parseEdits } from "../../engine/trace/edit";
import type { Paint } from "./paint";
import { walkName } from "./failure-name";
import { describeSkippedSteps } from "../narrative/whole-run";

/** Test titles in the table are truncated to this width, so that a line fits in 80 columns. */
const TITLE_WIDTH = 41;
/** The headings and the widths of the columns of numbers. */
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
  // A walk replaces the test's script with random faults, so the test's title would mislead.
  const isWalk = filterEdits(parseEdits(runs[0].edits), "walk").length > 0;
  const subject = isWalk ? walkName(runs[0].edits) : shownLine(title);
  const name = padded(cutShown(subject, TITLE_WIDTH), TITLE_WIDTH);
  return passed(joinShown([name, ...numbers], ""), paint);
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
  const fitsAll = results.length < rows;
  const listed = fitsAll ? results : results.slice(0, Math.max(0, rows - 2));
  const lines = listed.flatMap((result) => [passedLine(result, paint), ...describeSkippedSteps(result.shown)]);
  const rest = counted(results.length - listed.length, listed.length === 0 ? "test" : "more test");
  if (!fitsAll) lines.push(passed(line`${rest}. See all with ALL=1 or --all.`, paint));
  return [paint.faint(tableHead(results[0].lab, numbers)), ...lines];
}

/** Sums up a whole table in one line: `Passed 25 tests of Lab 2A`. */
export function passedCount(results: readonly ScenarioResult[], paint: Paint): Shown {
  return passed(line`${counted(results.length, "test")} of ${labTitle(results[0].lab)}`, paint);
}

function passed(text: Shown, paint: Paint): Shown {
  return line`${paint.good(line`Passed`)}  ${text}`;
}
