/** Returns how many of the events come before event `n`. They must be in the order of the trace. */
export function countBefore(events: readonly { n: number }[], n: number): number {
  let low = 0;
  let high = events.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (events[middle].n < n) low = middle + 1;
    else high = middle;
  }
  return low;
}
