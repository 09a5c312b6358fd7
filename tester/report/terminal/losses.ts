/** Says where a lab part's missing points went. It doesn't guess how many mistakes are behind them. */
import { line, type Shown } from "../../base/text/shown";
import { sumBy } from "../../base/sum";
import type { ScenarioResult } from "../../run/result";
import type { Verdict } from "../../run/outcome";
import type { Deduction } from "../../score/part-score";
import { isRounding, SAFETY } from "../../score/scale";
import { roundPoints } from "../../score/round-points";
import type { LabScore } from "../lab-scores";

type Loss = [cause: Shown, points: number];

/** Returns terms such as `2 failed: -8`. They add up to the difference between the maximum and a measured score. */
export function describeLosses(score: LabScore, tests: readonly ScenarioResult[]): Shown[] {
  const lossOf = (verdict: Verdict, label: Shown): Loss => {
    const losing = tests.filter((each) => each.verdict === verdict && each.earned < each.points);
    return [line`${losing.length} ${label}`, sumBy(losing, (each) => each.points - each.earned)];
  };
  const losses: Loss[] = [
    lossOf("fail", line`failed`),
    lossOf("not-started", line`not started`),
    lossOf("unknown", line`undecided`),
    [deductionName(score), sumBy(score.deductions, (each) => each.points)],
  ];
  return losses.flatMap(([cause, amount]) => (roundPoints(amount) > 0 ? line`${cause}: -${roundPoints(amount)}` : []));
}

/** The deductions share one term, which names their kind only if they all have the same. */
function deductionName({ deductions }: LabScore): Shown {
  const kinds = new Set(deductions.map(kindOf));
  return kinds.size === 1 ? [...kinds][0] : line`deductions`;
}

function kindOf(deduction: Deduction): Shown {
  if (deduction.name === SAFETY) return line`a safety law was broken`;
  return isRounding(deduction) ? line`rounding` : line`extra runs`;
}
