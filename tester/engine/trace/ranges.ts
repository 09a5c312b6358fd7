/** A single number, or an inclusive range. */
type Range = readonly [first: number, last?: number];

/** Returns the shortest sorted list of ranges that covers the numbers: `[3, 5]` and `[9]` for 4, 3, 9, 5. */
export function groupIntoRanges(numbers: readonly number[]): Range[] {
  const ranges: [first: number, last?: number][] = [];
  for (const number of [...new Set(numbers)].sort((a, b) => a - b)) {
    const range = ranges.at(-1);
    if (range !== undefined && number === (range[1] ?? range[0]) + 1) range[1] = number;
    else ranges.push([number]);
  }
  return ranges;
}
