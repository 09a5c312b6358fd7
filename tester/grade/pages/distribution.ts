/** Computes the median and the histogram of a class's points, for the class report. */

export interface Bin {
  /** The range of points, such as `0`, `1–9` or `100`. */
  label: string;
  count: number;
}

/** The maximum number of bins between zero and full points. */
const INNER_BINS_MAX = 10;

/**
 * Returns a histogram in which zero and full points have their own bins.
 *
 * @param maxPoints the maximum points, which weights can make any positive number
 */
export function buildHistogram(values: readonly number[], maxPoints: number): Bin[] {
  const top = Math.ceil(maxPoints);
  const innerBins = Math.min(INNER_BINS_MAX, top);
  const bins = Array.from({ length: innerBins }, (_, i): Bin => {
    const low = i === 0 ? 1 : Math.ceil((top * i) / innerBins);
    const high = Math.ceil((top * (i + 1)) / innerBins) - 1;
    // If the maximum is small, the first bin holds only fractions below 1.
    const label = low > high ? `<${low}` : low === high ? String(low) : `${low}–${high}`;
    return { label, count: 0 };
  });
  const zeroBin: Bin = { label: "0", count: 0 };
  const fullBin: Bin = { label: String(maxPoints), count: 0 };
  for (const value of values) {
    const bin =
      value <= 0 ? zeroBin : value >= maxPoints ? fullBin : bins[Math.floor((Math.floor(value) * innerBins) / top)];
    bin.count++;
  }
  return [zeroBin, ...bins, fullBin];
}
