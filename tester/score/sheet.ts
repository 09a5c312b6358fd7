/**
 * Builds a submission's score sheet: weights the scores of its lab parts (part-score.ts), adds them up, and applies the
 * late penalty and the instructor's adjustments. Every output reads its numbers from here.
 */
import { sumBy } from "../base/sum";
import { applyCorrections, type Circumstances, type Correction } from "./corrections";
import type { Deduction, NamedTestScore, PartScore } from "./part-score";
import { roundPoints, roundPreservingSum, LAB_POINTS } from "./round-points";

/**
 * `bound`: runs are missing, and the number can only go up. `missing`: there is no grade, and the number means nothing.
 */
export type Certainty = "final" | "bound" | "missing";

export interface PartResult<Test> extends PartScore {
  lab: string;
  tests: readonly Test[];
  /** Set if the part couldn't be judged at all. */
  isMissing?: boolean;
}

export interface SheetInputs<Test> extends Circumstances {
  parts: readonly PartResult<Test>[];
  /** Set if the total doesn't count yet, whatever the tests say. */
  isMissing?: boolean;
}

/** One lab part on a sheet. `tested`, minus the deductions, is `earned`. */
export interface PartSheet<Test = NamedTestScore> {
  lab: string;
  tests: readonly Test[];
  points: number;
  /** The sum of the tests' points. */
  tested: number;
  deductions: Deduction[];
  earned: number;
  certainty: Certainty;
  /** What one of the part's points is worth in the total. */
  weight: number;
  /** `points` and `earned`, times the weight. */
  weighted: { points: number; earned: number };
}

/** The parts' weighted points add up to `subtotal` exactly. That, plus the corrections, is `earned`. */
export interface Sheet<Test = NamedTestScore> {
  parts: PartSheet<Test>[];
  subtotal: number;
  corrections: Correction[];
  earned: number;
  points: number;
  /** `earned` divided by `points`, before either was rounded. Use it to scale the total. */
  share: number;
  certainty: Certainty;
}

/** @param weights what each whole lab part is worth in the total */
export function scoreSheet<Test extends NamedTestScore>(
  results: SheetInputs<Test>,
  weights: Readonly<Record<string, number>> = {},
): Sheet<Test> {
  const parts = results.parts.map((part) => buildPartSheet(part, (weights[part.lab] ?? LAB_POINTS) / LAB_POINTS));
  const [earned, points] = (["earned", "points"] as const).map((of) => parts.map((part) => part[of] * part.weight));
  const shownEarned = roundPreservingSum(earned);
  const shownPoints = roundPreservingSum(points);
  const subtotal = sumBy(earned, Number);
  const maxPoints = sumBy(points, Number);
  const { total, corrections } = applyCorrections(subtotal, results);
  // An instructor who sets a total sees only the rounded maximum.
  const outOf = results.adjustments?.some(({ kind }) => kind === "total") ? roundPoints(maxPoints) : maxPoints;
  return {
    parts: parts.map((part, i) => ({ ...part, weighted: { points: shownPoints[i], earned: shownEarned[i] } })),
    subtotal: roundPoints(subtotal),
    corrections,
    earned: roundPoints(total),
    points: roundPoints(maxPoints),
    share: outOf === 0 ? 0 : withoutNoise(total) / withoutNoise(outOf),
    certainty: results.isMissing ? "missing" : leastCertain(parts),
  };
}

function buildPartSheet<Test extends NamedTestScore>(
  { lab, tests, points, earned, deductions, atLeast, isMissing }: PartResult<Test>,
  weight: number,
): Omit<PartSheet<Test>, "weighted"> {
  const atRisk = roundPoints(earned - (atLeast ?? earned));
  const reason = "These points count only if the runs that are still missing pass.";
  return {
    lab,
    tests,
    points,
    tested: roundPoints(sumBy(tests, (test) => test.earned)),
    deductions: [...deductions, ...(atRisk > 0 ? [{ name: "missing runs", points: atRisk, reason, tests: [] }] : [])],
    earned: atLeast ?? earned,
    certainty: isMissing ? "missing" : atLeast === undefined ? "final" : "bound",
    weight,
  };
}

/** Twelve digits hide the noise of floating point. */
function withoutNoise(points: number): number {
  return Number(points.toPrecision(12));
}

function leastCertain(parts: readonly { certainty: Certainty }[]): Certainty {
  return (["missing", "bound"] as const).find((each) => parts.some(({ certainty }) => certainty === each)) ?? "final";
}
