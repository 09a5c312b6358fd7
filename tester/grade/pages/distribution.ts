/** Computes the median and the histogram of a class's points, for the class report. */

export interface Bin {
  /** The range of points, such as `0`, `1–9` or `100`. */
  label: string;
  count: number;
}

/** The maximum number of bins between zero and full points. */
const BETWEEN_MAX = 10;

export function medianOf(values: readonly number[]): number | undefined {
  if (values.length === 0) return undefined;
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
}

/**
 * Returns a histogram in which zero and full points have their own bins.
 *
 * @param maxPoints the maximum points, which weights can make any positive number
 */
export function distributionOf(values: readonly number[], most: number): Bin[] {
  const top = Math.ceil(most);
  const between = Math.min(BETWEEN_MAX, top);
  const bins = Array.from({ length: between }, (_, i): Bin => {
    const low = i === 0 ? 1 : Math.ceil((top * i) / between);
    const high = Math.ceil((top * (i + 1)) / between) - 1;
    // If the maximum is small, the first bin holds only fractions below 1.
    const label = low > high ? `<${low}` : low === high ? String(low) : `${low}–${high}`;
    return { label, count: 0 };
  });
  const none: Bin = { label: "0", count: 0 };
  const all: Bin = { label: String(most), count: 0 };
  for (const value of values) {
    const bin = value <= 0 ? none : value >= most ? all : bins[Math.floor((Math.floor(value) * between) / top)];
    bin.count++;
  }
  return [none, ...bins, all];
}
