/** On how many seeds each test runs for a grade: as many as the wrong programs of the bank show to be of use. */
import { nameOfCell } from "../matrix/cell";
import type { Matrix } from "../matrix/matrix";
import { KILLS_WANTED } from "../matrix/until";

/**
 * Seeds of a test whose runs cost what is usual. Each other one has the seeds that the same CPU time buys, but no more than
 * {@link BASE_MOST}. They are for mistakes that the bank doesn't have: with programs held out from the choice, twice as many
 * seeds caught one program more in three thousand.
 */
const BASE = 3;
const BASE_MOST = 6;

/** Half of the seeds are hidden: one at least. No test has fewer seeds than students run themselves. */
const LEAST = 2;

/** With so many of all groups of seeds, fewer than {@link KILLS_WANTED} runs may catch a wrong program. */
const SELDOM = 1 / 2_000;

/** Parts into which the programs are cut for {@link heldOut}. */
const FOLDS = 5;

/** What is known of the tests, and of what they catch. Names of tests are `2a/re-election`. */
export interface KillChances {
  /** CPU time of a run that passes, ms. */
  cpuMs: ReadonlyMap<string, number>;
  /** By program: the share of each test's runs that catches it. */
  chances: ReadonlyMap<string, ReadonlyMap<string, number>>;
}

/** How many seeds a test has, and the wrong programs for which it has more than others. */
export interface SeedCount {
  seeds: number;
  for: string[];
}

function medianOf(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];
}

/** Reads matrices whose cells end at their third kill. Several of one program add up. */
export function killChancesIn(matrices: readonly Pick<Matrix, "mutants">[]): KillChances {
  const costs = new Map<string, number[]>();
  const counts = new Map<string, Map<string, { runs: number; kills: number }>>();
  for (const { name, lab, cells } of matrices.flatMap(({ mutants }) => mutants)) {
    const own = counts.get(name) ?? new Map<string, { runs: number; kills: number }>();
    counts.set(name, own);
    for (const cell of cells.filter((each) => each.lab === lab && each.runs > 0)) {
      const test = nameOfCell(cell);
      const { runs, kills } = own.get(test) ?? { runs: 0, kills: 0 };
      own.set(test, { runs: runs + cell.runs, kills: kills + cell.kills });
      costs.set(test, [...(costs.get(test) ?? []), cell.cpuMs / cell.runs]);
    }
  }
  return {
    cpuMs: new Map([...costs].map(([test, each]) => [test, medianOf(each)])),
    chances: new Map([...counts].map(([program, own]) => [program, chancesOf(own)])),
  };
}

/** A test that catches a program in its first three runs needn't always do so: half a run more is counted. */
function chancesOf(counts: ReadonlyMap<string, { runs: number; kills: number }>): Map<string, number> {
  const caught = [...counts].filter(([, { kills }]) => kills > 0);
  return new Map(caught.map(([test, { runs, kills }]) => [test, kills / (runs + 0.5)]));
}

/** How likely it is that fewer than {@link KILLS_WANTED} of these runs catch the program. */
function chanceOfFewKills(chances: ReadonlyMap<string, number>, counts: ReadonlyMap<string, SeedCount>): number {
  // By number of kills.
  let likely = [1, ...Array.from({ length: KILLS_WANTED - 1 }, () => 0)];
  for (const [test, chance] of chances)
    for (let run = 0; run < counts.get(test)!.seeds; run++)
      likely = likely.map((each, kills) => each * (1 - chance) + (likely[kills - 1] ?? 0) * chance);
  return likely.reduce((sum, each) => sum + each);
}

/**
 * The seeds of each test: {@link BASE}, and then for each program that too few runs would catch more of the test that
 * catches it with the least CPU time.
 */
export function chooseSeeds(
  { cpuMs, chances }: KillChances,
  quickOf: (test: string) => number,
): Map<string, SeedCount> {
  const counts = new Map<string, SeedCount>();
  const usualMs = medianOf([...cpuMs.values()]);
  for (const [test, cost] of cpuMs) {
    const bought = Math.min(BASE_MOST, Math.round((BASE * usualMs) / cost));
    counts.set(test, { seeds: Math.max(LEAST, quickOf(test), bought), for: [] });
  }
  for (const [program, own] of chances) {
    if (own.size === 0 || chanceOfFewKills(own, counts) <= SELDOM) continue;
    const cheapest = [...own].sort(([a, one], [b, other]) => other / cpuMs.get(b)! - one / cpuMs.get(a)!);
    const count = counts.get(cheapest[0][0])!;
    count.for.push(program);
    while (chanceOfFewKills(own, counts) > SELDOM) count.seeds++;
  }
  return counts;
}

/**
 * Cross-validation: how many of the programs would be missed by seeds that were chosen without them, on average. Each fifth of
 * them is held out in turn.
 */
export function heldOut(known: KillChances, quickOf: (test: string) => number): number {
  const programs = [...known.chances].filter(([, own]) => own.size > 0);
  let missed = 0;
  for (let fold = 0; fold < FOLDS; fold++) {
    const others = new Map(programs.filter((_, at) => at % FOLDS !== fold));
    const counts = chooseSeeds({ ...known, chances: others }, quickOf);
    for (const [, own] of programs.filter((_, at) => at % FOLDS === fold)) {
      missed += [...own].reduce((all, [test, chance]) => all * (1 - chance) ** counts.get(test)!.seeds, 1);
    }
  }
  return missed;
}
