/** Reshapes a score sheet for platforms that add up the lab parts. */
import { roundPreservingSum } from "../../score/round-points";
import type { Sheet } from "../../score/sheet";

/**
 * Divides the total among the lab parts, so that their scores add up to it. The subtotal is their sum before the late
 * penalty and the adjustments. A penalty is divided in proportion to the points that each part earned, and an addition
 * in proportion to the points that each part lost. A total above the maximum is divided in proportion to the parts'
 * maximums.
 */
export function labScores({ earned: total, points: maximum, subtotal, parts }: Sheet): number[] {
  const exact = parts.map(({ weighted: { earned, points } }) => {
    if (total === subtotal) return earned;
    if (total < subtotal) return (earned * total) / subtotal;
    if (total <= maximum) return earned + ((points - earned) * (total - subtotal)) / (maximum - subtotal);
    return maximum === 0 ? total / parts.length : (points * total) / maximum;
  });
  return roundPreservingSum(exact);
}
