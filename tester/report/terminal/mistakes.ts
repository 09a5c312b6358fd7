/** Says what the mistake on the screen costs, so that twenty failed tests don't read as twenty mistakes. */
import { sumBy } from "../../base/sum";
import { counted } from "../../base/text/counted";
import { line, type Shown } from "../../base/text/shown";
import type { ExplainedResult } from "../../explain/explain";
import { hasKnownCause, hasSameCause } from "../../explain/first-to-fix";
import { rounded } from "../../score/rounded";
import { percentCausedBy } from "../../score/scale";

function pointsOf(tests: readonly ExplainedResult[]): Shown {
  const points = rounded(sumBy(tests, (each) => each.points - each.earned));
  return points === 0 ? line`` : line` (${counted(points, "point")})`;
}

function testsFail({ length }: readonly unknown[]): Shown {
  return line`${counted(length, "test")} ${length === 1 ? "fails" : "fail"}`;
}

function losesPoints({ earned, points }: ExplainedResult): boolean {
  return earned === 0 || earned < points;
}

/** Says what a failed audit or walk costs. Only the scale records its families. */
function followUpSentence(own: ExplainedResult, cap: number | undefined): Shown {
  if (own.failedFamilies !== undefined) return line`This failure costs ${percentCausedBy(own)}% of your points.`;
  return cap === undefined ? line`This failure costs no points.` : line`This failure caps your score at ${cap}.`;
}

function ownSentence(first: ExplainedResult, same: readonly ExplainedResult[]): Shown {
  return hasKnownCause(first)
    ? line`This one mistake fails ${counted(same.length, "test")}${pointsOf(same)}.`
    : line`${testsFail(same)} in this way${pointsOf(same)}.`;
}

/**
 * Counts the tests that lost points: those with the cause of `first`, and the rest. Failed audits cost a test nothing.
 */
export function mistakeSentences(
  first: ExplainedResult,
  results: readonly ExplainedResult[],
  cap: number | undefined,
): Shown[] {
  const lost = results.filter((each) => each.verdict === "fail" && losesPoints(each));
  const own = results.find(({ lab, scenario }) => lab === first.lab && scenario === first.scenario);
  if (own?.verdict !== "fail") return lost.length === 0 ? [] : [line`${testsFail(lost)}${pointsOf(lost)}.`];
  const same = lost.filter((each) => hasSameCause(first, each));
  const rest = lost.filter((each) => !same.includes(each));
  const others = rest.length === 0 ? [] : [line`${testsFail(rest)} differently${pointsOf(rest)}.`];
  if (same.length > 0) return [ownSentence(first, same), ...others];
  return losesPoints(own) ? others : [followUpSentence(own, cap), ...others];
}
