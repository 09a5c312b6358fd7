/** A value over a run, at any event. */
import { firstFrom } from "../../base/first-from";

export class Changes<T> {
  /** The places at which it changes, ascending, and its value from each on. */
  readonly places = [0];
  readonly values: T[];

  constructor(first: T) {
    this.values = [first];
  }

  get last(): T {
    return this.values[this.values.length - 1];
  }

  /** It has this value from the event at a place on. Places never go back. */
  set(from: number, value: T): void {
    this.places.push(from);
    this.values.push(value);
  }

  /** The position of the last change up to a place. */
  indexAt(place: number): number {
    return Math.max(0, firstFrom(this.places, place + 1) - 1);
  }

  at(place: number): T {
    return this.values[this.indexAt(place)];
  }
}
