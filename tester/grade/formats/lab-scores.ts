/** Reshapes a score sheet for platforms that add up the lab parts, and for courses with defaults before 0.6. */
import { roundPoints, roundPreservingSum } from "../../score/round-points";
import type { Sheet } from "../../score/sheet";
import { sumBy } from "../../base/sum";
import type { Grade } from "../result";
import { sheetOf, type GradeSheet } from "../sheet";

type Amount = Pick<Sheet, "earned" | "points">;

/**
 * Divides the total among the lab parts, so that their scores add up to it. The subtotal is their sum before the late
 * penalty and the adjustments. A penalty is divided in proportion to the points that each part earned, and an addition
 * in proportion to the points that each part lost. A total above the maximum is divided in proportion to the parts'
 * maximums.
 *
 * @param parts the points to spread it over; by default the weighted ones
 */
export function labScores(
  { earned: total, points: maximum, subtotal, ...sheet }: Sheet,
  parts: readonly Amount[] = sheet.parts.map(({ weighted }) => weighted),
): number[] {
  const exact = parts.map(({ earned, points }) => {
    if (total === subtotal) return earned;
    if (total < subtotal) return (earned * total) / subtotal;
    if (total <= maximum) return earned + ((points - earned) * (total - subtotal)) / (maximum - subtotal);
    return maximum === 0 ? total / parts.length : (points * total) / maximum;
  });
  return roundPreservingSum(exact);
}

/**
 * Returns a grade whose unfinished lab parts count with their points so far, although a missing run might still cap
 * them.
 */
export function withPointsSoFar(grade: Grade): Grade {
  const labs = grade.labs.map((lab) => (lab.atLeast === undefined ? lab : { ...lab, atLeast: lab.earned }));
  return { ...grade, labs };
}

/**
 * Returns the score sheet with each lab part counting its own unweighted points. The corrections become one line, since
 * their amounts refer to the weighted total.
 */
export function sheetWithoutWeights(grade: Grade): GradeSheet {
  const weighted = sheetOf(grade);
  const plain = sheetOf({ ...grade, worth: undefined });
  if (weighted.corrections.length === 0) return plain;
  const earned = roundPoints(sumBy(labScores(weighted, plain.parts), Number));
  const reason = [
    ...weighted.corrections.map((each) => each.reason),
    "This is the effect on the unweighted total.",
  ].join(" ");
  const change = { kind: "adjustment" as const, points: roundPoints(earned - plain.subtotal), reason };
  return { ...plain, earned, share: earned / plain.points || 0, corrections: [change] };
}
