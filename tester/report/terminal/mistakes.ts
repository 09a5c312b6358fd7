/** Says what the failed tests cost. It doesn't guess how many mistakes are behind them. */
import { sumBy } from "../../base/sum";
import { counted } from "../../base/text/counted";
import { line, type Shown } from "../../base/text/shown";
import type { ScenarioResult } from "../../run/result";
import { rounded } from "../../score/rounded";
import { percentCausedBy } from "../../score/scale";

function testsFail(tests: readonly ScenarioResult[]): Shown {
  const points = rounded(sumBy(tests, (each) => each.points - each.earned));
  const cost = points === 0 ? "" : line` (${counted(points, "point")})`;
  return line`${counted(tests.length, "test")} ${tests.length === 1 ? "fails" : "fail"}${cost}.`;
}

function losesPoints({ earned, points }: ScenarioResult): boolean {
  return earned === 0 || earned < points;
}

/** Says what a failed audit or walk costs. Only the scale records its families. */
function followUpSentence(own: ScenarioResult, cap: number | undefined): Shown {
  if (own.failedFamilies !== undefined) return line`This failure costs ${percentCausedBy(own)}% of your points.`;
  return cap === undefined ? line`This failure costs no points.` : line`This failure caps your score at ${cap}.`;
}

/** Counts the tests that lost points. A failed audit costs its test nothing, so `first` may need its own sentence. */
export function mistakeSentences(
  first: ScenarioResult,
  results: readonly ScenarioResult[],
  cap: number | undefined,
): Shown[] {
  const lost = results.filter((each) => each.verdict === "fail" && losesPoints(each));
  const own = results.find(({ lab, scenario }) => lab === first.lab && scenario === first.scenario);
  return [
    ...(own?.verdict === "fail" && !losesPoints(own) ? [followUpSentence(own, cap)] : []),
    ...(lost.length === 0 ? [] : [testsFail(lost)]),
  ];
}
