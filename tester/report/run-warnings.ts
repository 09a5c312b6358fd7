/**
 * Formats the warnings that are printed after a test suite: those from its runs and from the build. Warnings cost no
 * points.
 */
import { line, listed, paragraph, shown, type Shown } from "../base/text/shown";
import { collectWarnings, type SeenWarning } from "../run/outcome";
import type { SuiteResult } from "../run/result";
import { THREAD, findUntriedLocks } from "../engine/trace/stalls";
import { formatProblem } from "../submission/compiler/problem";
import { REPEATS_RULE } from "./harm-note";
import { renderWarnings } from "./problems";

/** More warnings would push the results off the screen. */
const SHOWN_MAX = 2;

export function warningsOfSuite({ scenarios }: SuiteResult): SeenWarning[] {
  return collectWarnings(scenarios.flatMap(({ runs }) => runs));
}

/**
 * Returns paragraphs with the runs' first warning for each line and each law, the most harmful first, and with the
 * build's warnings.
 */
export function renderSuiteWarnings(suite: SuiteResult, impl: string, width: number, showsAll = false): Shown[] {
  return [...warningsParagraph(warningsOfSuite(suite), impl, width, showsAll), ...buildParagraph(suite, impl, width)];
}

/**
 * Returns the build's warnings, unless a test failed, because a failure's report already includes them. Several
 * programs may share a file, so duplicates are removed.
 */
function buildParagraph({ buildWarnings, scenarios }: SuiteResult, impl: string, width: number): Shown[] {
  if (buildWarnings === undefined || scenarios.some(({ verdict }) => verdict === "fail")) return [];
  const distinct = new Map(buildWarnings.map((each) => [formatProblem(each), each]));
  return [renderWarnings([...distinct.values()], impl, width)];
}

export function warningsParagraph(
  warnings: readonly SeenWarning[],
  impl: string,
  width: number,
  showsAll = false,
): Shown[] {
  const formatted = warnings.map((each) => ({
    ...each,
    text: `warning: ${each.text} (Seen in ${each.token}.)`,
  }));
  if (formatted.length === 0) return [];
  const count = showsAll ? formatted.length : SHOWN_MAX;
  const rest = formatted.length > count ? line` Fix these to see ${formatted.length - count} more.` : line``;
  const rule = formatted.some(({ law }) => law !== undefined) ? [REPEATS_RULE] : [];
  return [
    paragraph([renderWarnings(formatted.slice(0, count), impl, width), line`Warnings cost no points.${rest}`, ...rule]),
  ];
}

/**
 * The tester looks for races by delaying threads just before they take a lock. Returns a line with the first few locks
 * at which it never did, or nothing if all were tried.
 */
export function describeUntriedLocks({ scenarios }: SuiteResult, showsAll = false): Shown[] {
  const places = findUntriedLocks(scenarios.flatMap(({ runs }) => runs));
  if (places.length === 0) return [];
  const count = showsAll ? places.length : SHOWN_MAX;
  const more = places.length > count ? [`${places.length - count} more`] : [];
  const where = listed([...places.slice(0, count), ...more].map(shown));
  return [line`Not tried: no ${shown(THREAD)} was delayed before the locks at ${where}.`];
}
