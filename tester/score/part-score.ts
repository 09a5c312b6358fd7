/**
 * Scores one lab part, such as 2A: the points of its tests (test-score.ts), less the deductions for a safety violation
 * or a failed extra run (scale.ts). While runs are missing, the result is an estimate, with a lower bound.
 */
import { sumBy } from "../base/sum";
import type { Deduction, NamedTestScore } from "./deduction";
import { roundPoints } from "./round-points";
import { PERCENT_LEFT_MIN, scaleDeductions } from "./scale";
import type { TestScore } from "./test-score";

export type { Deduction, NamedTestScore } from "./deduction";

export interface PartScore {
  points: number;
  /** The points that the tests have earned, minus the deductions. */
  earned: number;
  deductions: Deduction[];
  /** Set if missing runs could change `earned`: the score that the part gets even if they all fail. */
  atLeast?: number;
}

/** @param hasDeductions the course's setting. Without them, the score is the sum of the tests' points. */
export function scorePart(tests: readonly NamedTestScore[], hasDeductions: boolean): PartScore {
  const lacks = (what: TestScore["lacks"]): boolean => tests.some((test) => test.points > 0 && test.lacks === what);
  const hasFailed = tests.some(({ points, earned, penalizedBy }) => earned < points || penalizedBy !== undefined);
  const isFinal = !lacks("runs") && !lacks("audits") && !(hasFailed && lacks("spare seeds"));
  // Timing decides which audits a quick command skips, so its estimate counts none once a test has failed.
  const counted = !isFinal && tests.some(losesPoints) ? tests.map(withoutAudits) : tests;
  const deductions = hasDeductions ? scaleDeductions(counted) : [];
  // Spare seeds can raise or lower a test's points, so one that lacks any run adds nothing to the lower bound.
  const certain = sumEarned(tests.filter((test) => test.lacks === undefined));
  return {
    points: sumBy(tests, (test) => test.points),
    earned: roundPoints(sumEarned(tests) - sumBy(deductions, (each) => each.points)),
    deductions,
    ...(!isFinal && { atLeast: Math.floor((certain * (hasDeductions ? PERCENT_LEFT_MIN : 100)) / 100) }),
  };
}

function sumEarned(tests: readonly TestScore[]): number {
  return roundPoints(sumBy(tests, (test) => test.earned));
}

function withoutAudits(test: NamedTestScore): NamedTestScore {
  return { ...test, penalizedBy: losesPoints(test) ? test.penalizedBy : undefined, failedFamilies: undefined };
}

/** Whether a test is known to earn less than its points. */
export function losesPoints({ points, earned, lacks }: TestScore): boolean {
  return earned < points && lacks !== "runs";
}
