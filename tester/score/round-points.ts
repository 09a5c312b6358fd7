/** What a lab part is worth, and how points are rounded. */

/** Rounds points to two decimals. */
export function roundPoints(points: number): number {
  return Math.round(points * 100) / 100;
}

/** Rounds a list of points so that it still adds up to its rounded sum. It does so by rounding the running totals. */
export function roundPreservingSum(points: readonly number[]): number[] {
  let sum = 0;
  return points.map((each) => {
    const before = roundPoints(sum);
    sum += each;
    return roundPoints(roundPoints(sum) - before);
  });
}

/** The points of a whole lab part, and its weight unless the course gives it another. */
export const LAB_POINTS = 100;
