/** Spreads a sheet's total over its lab parts, for platforms that add up the parts themselves. */
import { roundedTogether } from "../../score/rounded";
import type { Sheet } from "../../score/sheet";

type Amount = Pick<Sheet, "earned" | "points">;

/**
 * Returns each lab part's share of the total. A penalty is divided in proportion to the points that each part earned,
 * and an addition in proportion to the points that each part lost.
 *
 * @param parts the points to spread it over; by default the weighted ones
 */
export function labScores(
  { earned: total, points: most, subtotal, ...sheet }: Sheet,
  parts: readonly Amount[] = sheet.parts.map(({ weighted }) => weighted),
): number[] {
  const exact = parts.map(({ earned, points }) => {
    if (total === subtotal) return earned;
    if (total < subtotal) return (earned * total) / subtotal;
    if (total <= most) return earned + ((points - earned) * (total - subtotal)) / (most - subtotal);
    return most === 0 ? total / parts.length : (points * total) / most;
  });
  return roundedTogether(exact);
}
