/**
 * Chooses the seeds that a scenario runs on.
 *
 * A test ends at its goals. A measured table of seed counts would cost more than twice as much, and go stale with every
 * change to a test. Counts that are fitted to the bank also miss more held-out bugs than equal counts do.
 */

/** The named tiers (docs/internals/determinism.md#verdicts): `quick` during development, and `grade` for grading. */
export type Tier = "quick" | "grade";

/** The default number of seeds in each tier, for a test without goals. */
const DEFAULT_SEEDS: Readonly<Record<Tier, number>> = { quick: 5, grade: 20 };

/** The default number of quick seeds in an audited lab part. It is lower, because audits add runs. */
export const AUDITED_QUICK_SEEDS = 3;

/** The number of seeds on which a test tries to reach its goals. */
export const GOAL_ATTEMPTS = 4;

/**
 * The most seeds that a test runs when its points are proportional to the seeds that pass (run/order/spare-seeds.ts).
 */
export const SEEDS_MAX = 24;

/**
 * The largest seed. A grade's seeds come from the whole range, so a run can't find its own by brute force.
 */
export const MAX_SEED = Number.MAX_SAFE_INTEGER;

/** The maximum number of seeds for one scenario in one command. */
const MAX_COUNT = 1_000_000;

/** The seeds that the user asked for: a tier, a number of seeds starting at the base seed, or an explicit range. */
export type SeedChoice =
  | { kind: "tier"; tier: Tier }
  | { kind: "count"; count: number }
  | { kind: "range"; first: number; last: number };

export interface SeedCounts {
  quick?: number;
  grade?: number;
  /** An explicit list of seeds for both tiers, which a student's own scenario may give. */
  seeds?: readonly number[];
  goals?: readonly unknown[];
  /** Set if one run is a whole sample, so that a tier plays no second seed. */
  judgesRate?: true;
}

/** The seeds of one test. */
export interface SeedSchedule {
  /** These always run, in this order. */
  seeds: readonly number[];
  /** These run one at a time, until they and the last of `seeds` have reached the test's goals. */
  retries?: readonly number[] | undefined;
  /** After a failure, a graded test takes further seeds from this list, in order. It skips those that have run. */
  spares?: readonly number[] | undefined;
}

/**
 * Whether a test's goals decide its number of runs in a tier. It then runs one
 * seed, and more only until it has reached them.
 */
export function endsAtGoals(test: SeedCounts, tier: Tier): boolean {
  return !test.judgesRate && (test.goals?.length ?? 0) > 0 && test[tier] === undefined && test.seeds === undefined;
}

/** Returns the number of seeds that always run in a tier. */
export function seedCountOf(test: SeedCounts, tier: Tier): number {
  if (test.judgesRate) return 1;
  return test[tier] ?? (endsAtGoals(test, tier) ? 1 : DEFAULT_SEEDS[tier]);
}

export const SEED_FORMS = `"quick", "grade", a number of seeds (50), or a range (1..1000)`;

/** Parses `quick`, `grade`, `50` or `1..1000`. Returns undefined for anything else. */
export function parseSeeds(text: string): SeedChoice | undefined {
  if (text === "quick" || text === "grade") return { kind: "tier", tier: text };
  const range = /^(\d{1,16})\.\.(\d{1,16})$/.exec(text);
  if (range !== null) return checkedRange(Number(range[1]), Number(range[2]));
  const count = parseSeed(text) ?? 0;
  return count >= 1 && count <= MAX_COUNT ? { kind: "count", count } : undefined;
}

function checkedRange(first: number, last: number): SeedChoice | undefined {
  if (first > last || last > MAX_SEED || last - first >= MAX_COUNT) return undefined;
  return { kind: "range", first, last };
}

export function parseSeed(text: string): number | undefined {
  if (!/^\d{1,16}$/.test(text)) return undefined;
  const seed = Number(text);
  return seed <= MAX_SEED ? seed : undefined;
}

/** Returns the seeds that always run, in ascending order. For a tier, these are base … base + n − 1. */
export function seedsFor(choice: SeedChoice, base: number, counts: SeedCounts): number[] {
  if (choice.kind === "range") return consecutive(choice.first, choice.last - choice.first + 1);
  if (choice.kind === "tier" && counts.seeds !== undefined) return [...new Set(counts.seeds)].sort((a, b) => a - b);
  const count = choice.kind === "count" ? choice.count : seedCountOf(counts, choice.tier);
  return consecutive(base, count);
}

export function scheduleFor(choice: SeedChoice, base: number, test: SeedCounts): SeedSchedule {
  const seeds = seedsFor(choice, base, test);
  if (choice.kind !== "tier" || !endsAtGoals(test, choice.tier)) return { seeds };
  const later = consecutive(base + 1, SEEDS_MAX - 1).filter((seed) => seed <= MAX_SEED);
  return { seeds, retries: later.slice(0, GOAL_ATTEMPTS - 1), ...(choice.tier === "grade" && { spares: later }) };
}

export function consecutive(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, i) => first + i);
}

/** Formats a choice so that {@link parseSeeds} can read it back. */
export function formatSeeds(choice: SeedChoice): string {
  if (choice.kind === "tier") return choice.tier;
  return choice.kind === "count" ? String(choice.count) : `${choice.first}..${choice.last}`;
}
