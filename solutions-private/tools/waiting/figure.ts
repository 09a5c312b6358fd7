/** The benchmark's settings and results. */

export type Pair<T> = readonly [before: T, now: T];

export interface Bench {
  /** The folders of the two built kits. */
  kits: Pair<string>;
  scratch: string;
  rounds: number;
  wrong: number;
  /** The folder of a correct solution in TypeScript, which is graded in addition to the reference. */
  impl?: string;
  /** The folder of a correct solution in Go. */
  go?: string;
  /** A folder with a subfolder for each submission of a class. */
  class?: string;
  /** A script that simulates a Raft with no isolation, no trace and few laws (turns.ts). */
  baseline?: string;
  /** The number of seeds per test when grading. Defaults to the number in the `grade` tier. */
  seeds?: string;
}

/** One line of the table of results. */
export interface Figure {
  what: string;
  unit: "s" | "CPU s" | "turns";
  values: Pair<number>;
  /** This kit's wall time in seconds, if `values` are CPU times. */
  wallS?: number;
  note?: string;
}

export interface Skipped {
  what: string;
  because: string;
}

export async function inBoth<T, R>(pair: Pair<T>, measure: (each: T) => Promise<R>): Promise<Pair<R>> {
  return [await measure(pair[0]), await measure(pair[1])];
}
