/**
 * Estimates how much of a program's behavior a set of runs has covered, in terms of abstract states
 * (abstract-states.ts).
 */
import { sumBy } from "../base/sum";
export interface Thoroughness {
  runs: number;
  /** The number of distinct abstract states. JSON files store it under this name. */
  situations: number;
  /** The number of abstract states that only one run reached. */
  once: number;
  /**
   * The Good-Turing estimate (Good 1953) of the fraction of abstract states that would be new in one more run, from 0
   * to 1. It is `once` divided by the total number of occurrences, and ignores abstract states that runs of this kind
   * can't reach.
   */
  unseen: number;
}

/** @param runCounts for each abstract state, the number of runs that reached it */
export function thoroughnessOf(runs: number, runCounts: readonly number[]): Thoroughness {
  const once = runCounts.filter((count) => count === 1).length;
  const all = sumBy(runCounts, Number);
  return { runs, situations: runCounts.length, once, unseen: all === 0 ? 1 : once / all };
}

/** Returns the thoroughness of all runs of these tests, or undefined if their abstract states weren't recorded. */
export function thoroughnessOfTests(
  tests: readonly { abstractStates?: number[][] | undefined }[],
): Thoroughness | undefined {
  const runs = tests.flatMap(({ abstractStates = [] }) => abstractStates);
  const runCounts = [...Map.groupBy(runs.flat(), (id) => id).values()].map(({ length }) => length);
  return runs.length === 0 ? undefined : thoroughnessOf(runs.length, runCounts);
}

/** Formats 0.0025 as `0.25 %`. */
export function formatUnseen(unseen: number): string {
  return `${(100 * unseen).toFixed(unseen < 0.01 ? 2 : 1)} %`;
}
