/** Chooses the seeds that a scenario runs on. */

/** The named tiers (docs/internals/determinism.md#verdicts): `quick` during development, and `grade` for grading. */
export type Tier = "quick" | "grade";

/** The default number of seeds in each tier. For the kit's own tests, grade-seeds.json overrides the grade tier's. */
export const DEFAULT_SEEDS: Readonly<Record<Tier, number>> = { quick: 5, grade: 20 };

/** The default number of quick seeds in an audited lab part. It is lower, because audits add runs. */
export const AUDITED_QUICK_SEEDS = 3;

/** The largest seed. Hidden seeds come from the whole range, so nobody can find one by brute force, during a run or afterward. */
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
}

export const SEED_FORMS = `"quick", "grade", a number of seeds (50), or a range (1..1000)`;

/** Parses `quick`, `grade`, `50` or `1..1000`. Returns undefined for anything else. */
export function parseSeeds(text: string): SeedChoice | undefined {
  if (text === "quick" || text === "grade") return { kind: "tier", tier: text };
  const range = /^(\d{1,16})\.\.(\d{1,16})$/.exec(text);
  if (range !== null) return checkedRange(Number(range[1]), Number(range[2]));
  if (!/^\d{1,16}$/.test(text)) return undefined;
  const count = Number(text);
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

/** Returns the seeds in ascending order. For a tier, these are base … base + n − 1. */
export function seedsFor(choice: SeedChoice, base: number, counts: SeedCounts): number[] {
  if (choice.kind === "range") return consecutive(choice.first, choice.last - choice.first + 1);
  if (choice.kind === "tier" && counts.seeds !== undefined) return [...new Set(counts.seeds)].sort((a, b) => a - b);
  const count = choice.kind === "count" ? choice.count : (counts[choice.tier] ?? DEFAULT_SEEDS[choice.tier]);
  return consecutive(base, count);
}

function consecutive(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, i) => first + i);
}

/** Formats a choice so that {@link parseSeeds} can read it back. */
export function showSeeds(choice: SeedChoice): string {
  if (choice.kind === "tier") return choice.tier;
  return choice.kind === "count" ? String(choice.count) : `${choice.first}..${choice.last}`;
}
