import { medianOf } from "../../grade/pages/distribution";

/** What several repetitions of one measurement came to. */
export interface Spread {
  min: number;
  median: number;
  max: number;
  /** Repetitions, without the warm-up. */
  count: number;
}

/** @throws Error for no values */
export function spreadOf(values: readonly number[]): Spread {
  if (values.length === 0) throw new Error("a spread needs at least one value");
  return { min: Math.min(...values), median: medianOf(values)!, max: Math.max(...values), count: values.length };
}
