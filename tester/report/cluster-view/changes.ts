/**
 * The history of one value during a run, so that the cluster view can look up its value at any `place` (an index into
 * the run's events).
 */
import { lowerBound } from "../../base/lower-bound";

export class Changes<T> {
  /** The event indices at which the value changes, in ascending order. `values` has the new value for each. */
  readonly places = [0];
  readonly values: T[];

  constructor(first: T) {
    this.values = [first];
  }

  get last(): T {
    return this.values[this.values.length - 1];
  }

  /** Sets the value from event index `from` onward. Calls must be in ascending order of `from`. */
  set(from: number, value: T): void {
    this.places.push(from);
    this.values.push(value);
  }

  /** Returns the position in `places` of the last change at or before `place`. */
  indexAt(place: number): number {
    return Math.max(0, lowerBound(this.places, place + 1) - 1);
  }

  at(place: number): T {
    return this.values[this.indexAt(place)];
  }
}
