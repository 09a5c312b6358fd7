/** The history of one value during a run. */
import { firstFrom } from "../../base/first-from";

export class Changes<T> {
  /** The places at which the value changes, in ascending order. `values` has the new value for each. */
  readonly places = [0];
  readonly values: T[];

  constructor(first: T) {
    this.values = [first];
  }

  get last(): T {
    return this.values[this.values.length - 1];
  }

  /** Sets the value from a place onward. Calls must come in the order of their places. */
  set(from: number, value: T): void {
    this.places.push(from);
    this.values.push(value);
  }

  /** Returns the index of the last change up to a place. */
  indexAt(place: number): number {
    return Math.max(0, firstFrom(this.places, place + 1) - 1);
  }

  at(place: number): T {
    return this.values[this.indexAt(place)];
  }
}
