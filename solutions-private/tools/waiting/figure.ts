/** The benchmark's settings and results. */
import { spreadOf, type TimedCommand } from "../timer";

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
  /** A folder of wrong programs, with names such as `2b_ada`, to use instead of the bank's. */
  failing?: string;
  /** A script that simulates a Raft with no isolation, no trace and few laws (turns.ts). */
  baseline?: string;
  /** The number of seeds per test when grading. Defaults to the number in the `grade` tier. */
  seeds?: string;
}

/** One line of the table of results. */
export interface Figure {
  what: string;
  unit: "s" | "CPU s" | "MB" | "turns";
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

/** Returns the median of each side's measurements. */
export function mediansOf<T>(rounds: readonly Pair<T>[], measure: (each: T) => number): Pair<number> {
  return [spreadOf(rounds, ([before]) => measure(before)).median, spreadOf(rounds, ([, now]) => measure(now)).median];
}

/** Compares the CPU times, and in a note the wall times. `against` names the first side, if it isn't the older kit. */
export function timeFigure(what: string, rounds: readonly Pair<TimedCommand>[], against?: string): Figure {
  const [before, now] = mediansOf(rounds, ({ s }) => s);
  const wall = `wall time: ${before.toFixed(2)} and ${now.toFixed(2)} s, ratio ${(now / before).toFixed(2)}`;
  const note = against === undefined ? wall : `against ${against}; ${wall}`;
  return { what, unit: "CPU s", values: mediansOf(rounds, ({ cpuS }) => cpuS), wallS: now, note };
}
