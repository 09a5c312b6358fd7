/** Says where a lab part's missing points went. It doesn't guess how many mistakes are behind them. */
import { line, type Shown } from "../../base/text/shown";
import { sumBy } from "../../base/sum";
import type { ScenarioResult } from "../../run/result";
import type { Verdict } from "../../run/outcome";
import { isRounding, SAFETY } from "../../score/scale";
import { roundPoints } from "../../score/round-points";
import type { LabScore } from "../lab-scores";

type Loss = [cause: Shown, points: number];

/** Returns terms such as `2 failed: -8`. They add up to the difference between the maximum and the printed score. */
export function lossesOf(score: LabScore, tests: readonly ScenarioResult[]): Shown[] {
  const { points, pointsRun, earned, deductions, isEstimate, atLeast = earned } = score;
  const lost = (verdict: Verdict, words: Shown): Loss => {
    const losing = tests.filter((each) => each.verdict === verdict && each.earned < each.points);
    return [line`${losing.length} ${words}`, sumBy(losing, (each) => each.points - each.earned)];
  };
  const losses: Loss[] = [
    lost("fail", line`failed`),
    lost("not-started", line`not started`),
    lost("unknown", line`undecided`),
    [line`not run`, points - pointsRun],
    [deductionName(score), sumBy(deductions, (each) => each.points)],
    [line`possible cap`, isEstimate ? 0 : earned - atLeast],
  ];
  return losses.flatMap(([cause, amount]) => (roundPoints(amount) > 0 ? line`${cause}: -${roundPoints(amount)}` : []));
}

/** The deductions share one term, which is named after the gravest. */
function deductionName({ deductions, cap }: LabScore): Shown {
  if (cap !== undefined) return line`safety cap`;
  if (deductions.some(({ name }) => name === SAFETY)) return line`safety law`;
  return deductions.every(isRounding) ? line`rounding` : line`extra runs`;
}
