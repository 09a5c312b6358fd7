/** Chooses each test's number of grading seeds greedily: the next seed goes to the test with the most catches per CPU time. */
import { chanceOfMiss, type Chances } from "./catches";
import { sumBy } from "../../../../tester/base/sum";

/** Half of the seeds are hidden, so a test needs at least two. */
const LEAST = 2;

/** The maximum number of seeds per test. The cap is needed because the costs omit some overhead, such as booting a Go program. */
const MOST = 6;

/** A model of unknown bugs: each test catches `programs` bugs that no other test does, with probability `chance` per seed. */
const UNKNOWN = { programs: 0.25, chance: 0.3 };

/** The number of cross-validation folds for {@link heldOut}. */
const FOLDS = 5;

/** The measurements of one protocol's tests. */
export interface Evidence {
  /** The CPU time of a run that passes, with its audits and walks, for each test. */
  cpuMs: Readonly<Record<string, number>>;
  /** The buggy programs, by name. */
  programs: Readonly<Record<string, Chances>>;
}

export type SeedCounts = Record<string, number>;

/** @param rounds the budget, as a multiple of the CPU time of running every test once */
export function chooseSeeds({ cpuMs, programs }: Evidence, rounds: number): SeedCounts {
  const tests = Object.keys(cpuMs);
  const counts: SeedCounts = Object.fromEntries(tests.map((test) => [test, LEAST]));
  const caughtBy = new Map(tests.map((test) => [test, Object.values(programs).filter((each) => test in each)]));
  const gainOf = (test: string): number => {
    const known = sumBy(caughtBy.get(test)!, (each) => each[test] * chanceOfMiss(each, (other) => counts[other]));
    const unknown = UNKNOWN.programs * UNKNOWN.chance * (1 - UNKNOWN.chance) ** counts[test];
    return (known + unknown) / cpuMs[test];
  };
  for (let leftMs = (rounds - LEAST) * sumBy(tests, (test) => cpuMs[test]); ;) {
    const gains = new Map(tests.filter((test) => counts[test] < MOST).map((test) => [test, gainOf(test)]));
    const [best] = [...gains.keys()].sort((a, b) => gains.get(b)! - gains.get(a)!);
    if (best === undefined || (leftMs -= cpuMs[best]) < 0) return counts;
    counts[best]++;
  }
}

/** Returns the expected number of programs that a grade misses, ignoring those that no run has caught. */
export function missed(programs: readonly Chances[], counts: SeedCounts): number {
  const caught = programs.filter((each) => Object.keys(each).length > 0);
  return sumBy(caught, (each) => chanceOfMiss(each, (test) => counts[test]));
}

/** Cross-validates {@link missed}: each fifth of the programs is scored with seed counts chosen from the other four fifths. */
export function heldOut({ cpuMs, programs }: Evidence, rounds: number): number {
  const all = Object.entries(programs);
  const inFold = (fold: number): number => {
    const counts = chooseSeeds(
      { cpuMs, programs: Object.fromEntries(all.filter((_, i) => i % FOLDS !== fold)) },
      rounds,
    );
    return missed(
      all.filter((_, i) => i % FOLDS === fold).map(([, chances]) => chances),
      counts,
    );
  };
  return sumBy([...Array(FOLDS).keys()], inFold);
}
