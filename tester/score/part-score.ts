/**
 * Scores one lab part, such as 2A, from the points of its tests (test-score.ts). A safety violation or a failed extra
 * run (an audit or a walk) then costs more: it either caps the score, or deducts percentages by "the scale" (scale.ts).
 * While runs are missing, the result includes a lower bound.
 */
import { sumBy } from "../base/sum";
import type { Deduction, NamedTestScore } from "./deduction";
import { roundPoints } from "./round-points";
import type { PartRules } from "./rules";
import { PERCENT_LEFT_MIN, scaleDeductions } from "./scale";
import type { PenalizedRun, TestScore } from "./test-score";

export type { Deduction, NamedTestScore } from "./deduction";

export interface PartScore {
  points: number;
  /** The points that the tests have earned, minus the deductions. */
  earned: number;
  deductions: Deduction[];
  /** The maximum that the part can earn, if a test triggered the safety cap. */
  cap?: number;
  /** Set if missing runs could change `earned`: the score that the part gets even if they all fail. */
  atLeast?: number;
}

/** What the cap or the scale deducts from the tests' points, and the lowest possible score if runs are missing. */
type Penalties = Pick<PartScore, "deductions" | "cap" | "atLeast">;

/**
 * Scores a lab part. A cap is a percentage of all its points, so a part of which only some tests count has a lower one.
 *
 * @param pointsElsewhere the points of hidden tests that only the grader has
 */
export function scorePart(tests: readonly NamedTestScore[], { safetyCap }: PartRules, pointsElsewhere = 0): PartScore {
  const points = sumBy(tests, (test) => test.points);
  const penalties = safetyCap === "scale" ? applyScale(tests) : applyCap(tests, safetyCap, points + pointsElsewhere);
  const earned = roundPoints(sumEarned(tests) - sumBy(penalties.deductions, (each) => each.points));
  return { points, earned, ...penalties };
}

function sumEarned(tests: readonly TestScore[]): number {
  return roundPoints(sumBy(tests, (test) => test.earned));
}

function anyLacks(tests: readonly TestScore[], what: TestScore["lacks"]): boolean {
  return tests.some((test) => test.points > 0 && test.lacks === what);
}

/**
 * Applies a safety cap, a percentage of `allPoints`, if any test has a run that triggers it (`penalizedBy`). Without a
 * cap, nothing is deducted.
 */
function applyCap(tests: readonly NamedTestScore[], safetyCap: number | undefined, allPoints: number): Penalties {
  const limit = Math.floor((allPoints * (safetyCap ?? 100)) / 100);
  const isCapped = safetyCap !== undefined && tests.some(({ penalizedBy }) => penalizedBy !== undefined);
  const earnedIfCapped = Math.min(sumEarned(tests), limit);
  const earned = isCapped ? earnedIfCapped : sumEarned(tests);
  // Missing audits can only trigger the cap, so they don't matter if the cap wouldn't lower the score.
  const isFinal = !anyLacks(tests, "runs") && (!anyLacks(tests, "audits") || earned === earnedIfCapped);
  return {
    deductions: capDeductions(tests, earned),
    ...(isCapped && { cap: limit }),
    ...(!isFinal && { atLeast: earnedIfCapped }),
  };
}

/**
 * Applies the scale's percentage deductions. If runs are missing, the deductions are an estimate, with a lower bound.
 * Spare seeds, the additional seeds that a test runs once its lab part has a failure, can raise or lower its points. So
 * a test that still lacks any run adds nothing to the lower bound.
 */
function applyScale(tests: readonly NamedTestScore[]): Penalties {
  const hasFailed = tests.some(({ points, earned, penalizedBy }) => earned < points || penalizedBy !== undefined);
  const isFinal =
    !anyLacks(tests, "runs") && !anyLacks(tests, "audits") && !(hasFailed && anyLacks(tests, "spare seeds"));
  if (isFinal) return { deductions: scaleDeductions(tests) };
  const certainPoints = sumEarned(tests.filter(({ lacks }) => lacks === undefined));
  // Timing decides which audits a quick command skips, so its estimate counts none once a test has failed.
  const testsForEstimate = tests.some(losesPoints) ? tests.map(withoutAudits) : tests;
  return {
    deductions: scaleDeductions(testsForEstimate),
    atLeast: Math.floor((certainPoints * PERCENT_LEFT_MIN) / 100),
  };
}

function losesPoints({ points, earned, lacks }: TestScore): boolean {
  return earned < points && lacks !== "runs";
}

function withoutAudits(test: NamedTestScore): NamedTestScore {
  return { ...test, penalizedBy: losesPoints(test) ? test.penalizedBy : undefined, failedFamilies: undefined };
}

/**
 * Whether a quick command can skip a lab part's other audits, because none of them could change the number that it
 * prints.
 */
export function canSkipAudits(tests: readonly TestScore[], rules: PartRules, pointsElsewhere = 0): boolean {
  if (rules.safetyCap === "scale") return tests.some(losesPoints);
  // Assume that every unfinished test earns all its points. If the score is final even then without audits, they can't
  // change it.
  const atBest = tests.map(({ points, earned, penalizedBy, lacks }): TestScore => ({
    points,
    earned: lacks === "runs" ? points : earned,
    penalizedBy,
  }));
  const rest: TestScore = { points: pointsElsewhere, earned: pointsElsewhere };
  const unaudited = [...atBest, rest].map((test): TestScore => ({ ...test, lacks: "audits" }));
  return rules.safetyCap !== undefined && scorePart(unaudited, rules).atLeast === undefined;
}

const CAPPED_BECAUSE: Readonly<Record<PenalizedRun["because"], string>> = {
  safety: "a run broke a safety law",
  "follow-up": "an extra run failed",
};

export function describeCapReason({ because }: Pick<PenalizedRun, "because">): string {
  return CAPPED_BECAUSE[because];
}

/**
 * Returns the deduction for a lab part that the cap has lowered to `earned`. It is none if the tests earn no more than
 * that.
 */
export function capDeductions(tests: readonly NamedTestScore[], earned: number): Deduction[] {
  const tested = sumEarned(tests);
  if (tested <= earned) return [];
  const causes = tests.filter(({ penalizedBy, hidden }) => penalizedBy !== undefined && !hidden);
  const first = causes.at(0);
  const where = first?.title === undefined ? "" : ` in "${first.title}"`;
  const why = first === undefined ? "a hidden test failed" : `${describeCapReason(first.penalizedBy!)}${where}`;
  const reason = `The tests earned ${tested} points, but the score is capped at ${earned} because ${why}.`;
  const names = causes.flatMap(({ scenario }) => scenario ?? []);
  return [{ name: "safety cap", points: roundPoints(tested - earned), reason, tests: names }];
}
