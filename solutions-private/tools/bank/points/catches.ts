/** Measures how often the tests of a lab part catch one buggy program. A program that is easy to catch needs few runs. */

/** For each test (`2a/re-election`), the fraction of seeds on which it catches a program. Tests that never do are absent. */
export type Chances = Readonly<Record<string, number>>;

/** Executes one run with its audits and walks, and returns whether it fails. */
export type Fails = (test: string, seed: number) => Promise<boolean>;

/** The maximum number of seeds to try before concluding that a test doesn't catch the program. */
const SEEDS = 4;

/** The extra seeds to run once a test has caught the program. To avoid selection bias, the estimate uses only these runs. */
const FURTHER_SEEDS = 6;

/** The measurement stops once a grade with two seeds per test would miss the program with less than this probability. */
const SAFE = 0.005;

/** Returns the probability that no test catches the program, given each test's number of seeds. */
export function chanceOfMiss(chances: Chances, seedsOf: (test: string) => number): number {
  return Object.entries(chances).reduce((all, [test, chance]) => all * (1 - chance) ** seedsOf(test), 1);
}

/** @param tests sorted by expected catches per CPU time, best first */
export async function chancesIn(tests: readonly string[], fails: Fails): Promise<Chances> {
  const chances: Record<string, number> = {};
  for (let seed = 1; seed <= SEEDS; seed++) {
    for (const test of tests) {
      if (test in chances || !(await fails(test, seed))) continue;
      chances[test] = await chanceOf(test, fails);
      if (chanceOfMiss(chances, () => 2) < SAFE) return chances;
    }
  }
  return chances;
}

/** Estimates the probability that a test catches the program. Smoothing avoids 0 and 1, which a few runs can't justify. */
async function chanceOf(test: string, fails: Fails): Promise<number> {
  let catches = 0;
  for (let i = 1; i <= FURTHER_SEEDS; i++) if (await fails(test, SEEDS + i)) catches++;
  return Number(((catches + 0.4) / (FURTHER_SEEDS + 0.8)).toFixed(2));
}
