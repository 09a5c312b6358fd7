/**
 * Finds the intervals of a run that contain a given event. The cluster view uses it to find the messages in flight and
 * the running timers.
 */

const EVENTS_PER_BUCKET = 64;

/** A range of event indices. It includes `from` and excludes `until`. */
export interface EventInterval {
  from: number;
  until?: number | undefined;
}

/** An index of intervals. The cost of a lookup doesn't grow with the length of the run. */
export class IntervalIndex<T extends EventInterval> {
  /**
   * For each block of `EVENTS_PER_BUCKET` events, the intervals that may overlap it. An interval's `until` may be set
   * after it was added.
   */
  private readonly buckets: T[][] = [[]];

  /**
   * Adds an interval that starts at event `currentIndex` or earlier. `currentIndex` must never decrease between calls.
   */
  add(interval: T, currentIndex = interval.from): void {
    const last = Math.floor(currentIndex / EVENTS_PER_BUCKET);
    while (this.buckets.length <= last) {
      const first = this.buckets.length * EVENTS_PER_BUCKET;
      this.buckets.push(this.buckets[this.buckets.length - 1].filter(({ until = Infinity }) => until > first));
    }
    for (let bucket = Math.floor(interval.from / EVENTS_PER_BUCKET); bucket <= last; bucket++)
      this.buckets[bucket].push(interval);
  }

  /** Returns the intervals that overlap the indices from `first` to `last`, inclusive. */
  at(first: number, last = first): T[] {
    const start = Math.min(Math.floor(first / EVENTS_PER_BUCKET), this.buckets.length - 1);
    const near = new Set(this.buckets.slice(start, Math.floor(last / EVENTS_PER_BUCKET) + 1).flat());
    return [...near].filter(({ from, until = Infinity }) => from <= last && first < until);
  }
}
