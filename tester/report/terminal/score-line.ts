/** Formats the result of one lab part. It has points only if all the runs that decide them were played. */
import { joinShown, line, shownLine, type Shown } from "../../base/text/shown";
import type { ScenarioResult } from "../../run/result";
import { hasRunAllTests, isMeasured, type LabScore } from "../lab-scores";
import type { Paint } from "./paint";
import { testCounts } from "./test-counts";
import { labTitle } from "./test-lines";
import { WIDTH, fitToWidth } from "./wrap";
import { sumBy } from "../../base/sum";
import type { Verdict } from "../../run/outcome";
import type { Deduction } from "../../score/part-score";
import { isRounding, SAFETY } from "../../score/scale";
import { roundPoints } from "../../score/round-points";

/**
 * Formats `Lab 2A: 70 of 100 points (6 failed: -30)`, or else `Lab 2A: 15 tests passed, 7 failed`.
 *
 * @param tests those of all lab parts
 * @param columnsMax details are dropped to stay within it
 */
export function scoreLine(
  score: LabScore,
  tests: readonly ScenarioResult[],
  { paint, width = WIDTH }: { paint: Paint; width?: number },
  columnsMax = Infinity,
): Shown {
  const { lab, pointsRun, earned } = score;
  const labTests = tests.filter((each) => each.lab === lab);
  const painter = earned === pointsRun && labTests.every((each) => !each.penalizedBy) ? paint.good : paint.bad;
  const versions = isMeasured(score) ? pointsTexts(score, labTests) : countsTexts(score, labTests);
  const texts = versions.map((result) => line`${labTitle(lab)}: ${result}`);
  return painter(fitToWidth(texts.findLast(({ length }) => length <= columnsMax) ?? texts[0], width));
}

export function deductionLines(score: LabScore, width: number): Shown[] {
  return isMeasured(score) ? score.deductions.map(({ reason }) => fitToWidth(line`  ${shownLine(reason)}`, width)) : [];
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

type Loss = [cause: Shown, points: number];

/**
 * Says where a lab part's missing points went. It doesn't guess how many mistakes are behind them.
 *
 * Returns terms such as `2 failed: -8`. They add up to the difference between the maximum and a measured score.
 */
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
