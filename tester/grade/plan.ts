/** The grading plan: the tests, seeds and points for every submission of a class. */
import { createHash, createHmac } from "node:crypto";
import { defaultProtocol, labPart, protocolOfLab } from "../course/registry";
import type { Planned } from "../run/suite";
import { DEFAULT_SEEDS } from "../course/tiers";

/** How a test earns points. `all`: every seed must pass. `fraction`: in proportion to the seeds that pass. */
export type Credit = "all" | "fraction";

/** A test, with its seeds in the order in which they run. */
export interface PlannedTest extends Planned {
  /** True if students never receive this test. This is separate from hidden seeds, which any test may have. */
  isHidden?: true;
  seeds: readonly number[];
}

export interface LabPlan {
  lab: string;
  tests: readonly PlannedTest[];
  credit: Credit;
  /**
   * The maximum score, in percent, after a safety violation or a failed follow-up run (an audit or a walk). Without a cap, a
   * failed follow-up run costs the test's points.
   */
  safetyCap?: number | undefined;
  /** The submission's protocol, if it differs from the lab part's default. */
  protocol?: string | undefined;
}

export interface Plan {
  labs: readonly LabPlan[];
  /** Run a lab part even if a part that it depends on failed. */
  runsAll: boolean;
  /** The fingerprint of the salt from which the hidden seeds were derived. */
  salt?: string | undefined;
}

/** A lab part must earn this fraction of its points for later parts to run, so that one failed test doesn't block them. */
const PREREQUISITE_SHARE = 0.5;

/**
 * Returns the failed lab parts that this one depends on. A key/value service without a working log fails every test, which tells
 * us nothing new.
 * @param earned the fraction of its points that each graded lab part earned; other parts count as passed
 */
export function failedNeeds(lab: string, plan: Plan, earned: ReadonlyMap<string, number>): string[] {
  if (plan.runsAll) return [];
  return labPart(lab).standsOn.filter((needed) => (earned.get(needed) ?? 1) < PREREQUISITE_SHARE);
}

export interface SeedPlan {
  /** The salt's key (salt.ts), from which hidden seeds are derived. Without a key, no seed is hidden. */
  key?: Buffer | undefined;
  /** A salt that `raftlab salt` didn't generate. It gives the same seeds as in version 0.1, which accepted any text. */
  phrase?: string | undefined;
  /** The number of seeds per test. Defaults to each test's seed count in the grade tier. */
  count?: number | undefined;
}

/**
 * Derives a seed from the key, the scenario and the position. A token can contain it without revealing the salt. It has 53 bits,
 * so that a submission can't find its own seed by brute force. A seed derived from a phrase has only 32 bits.
 */
function hiddenSeed(key: Buffer | string, { lab, name }: Planned, number: number): number {
  const digest = createHmac("sha256", key).update(`${lab}/${name}/${number}`).digest();
  return typeof key === "string" ? digest.readUInt32BE(0) : Number(digest.readBigUInt64BE(0) >> 11n);
}

/** Returns a test's seeds, starting with the quick tier's, which students also run. With a salt, at least half are hidden. */
export function seedsOfGrade(scenario: Planned, { key, phrase, count }: SeedPlan): number[] {
  const all = count ?? scenario.grade ?? DEFAULT_SEEDS.grade;
  const open = Math.min(Math.floor(all / 2), scenario.quick ?? DEFAULT_SEEDS.quick);
  return Array.from({ length: all }, (_, i) =>
    key === undefined || i < open ? i + 1 : hiddenSeed(phrase ?? key, scenario, i + 1),
  );
}

/** Returns whether a seed was derived from the salt. Open seeds are 1, 2, 3, and so on. */
export function isHiddenSeed({ seeds }: PlannedTest, seed: number): boolean {
  return seed !== seeds.indexOf(seed) + 1;
}

/** Returns how many of a test's seeds are open. They come first. */
export function openSeedsOf(test: PlannedTest): number {
  return test.seeds.filter((seed) => !isHiddenSeed(test, seed)).length;
}

/** Groups the scenarios into one plan per lab part, in their order. */
export function planLabs(
  scenarios: readonly Omit<PlannedTest, "seeds">[],
  seeds: SeedPlan,
  credit: Credit,
  safetyCap?: number,
): LabPlan[] {
  return [...new Set(scenarios.map(({ lab }) => lab))].map((lab) => {
    const own = scenarios.filter((scenario) => scenario.lab === lab);
    return {
      lab,
      tests: own.map((scenario) => plannedTest(scenario, seedsOfGrade(scenario, seeds))),
      credit,
      safetyCap,
    };
  });
}

/** Returns a lab part's plan for a student with an individual dialect of Raft. Other protocols have no dialects. */
export function planFor({ dialect }: { dialect?: string | undefined }, lab: LabPlan): LabPlan {
  return dialect === undefined || protocolOfLab(lab.lab) !== defaultProtocol() ? lab : { ...lab, protocol: dialect };
}

/** Copies only the scenario's plain data, so that the plan can be sent to another process. */
function plannedTest(
  { lab, name, title, points, isHidden }: Omit<PlannedTest, "seeds">,
  seeds: readonly number[],
): PlannedTest {
  return { lab, name, title, points, seeds, ...(isHidden && { isHidden }) };
}

/** Returns the SHA-256, in hex, of everything in the plan that affects the result. It doesn't reveal the salt. */
export function planHash({ credit, safetyCap, lab, tests, protocol }: LabPlan): string {
  const hash = createHash("sha256").update(`${credit}${protocol === undefined ? "" : ` ${protocol}`}\n`);
  if (safetyCap !== undefined) hash.update(`cap ${safetyCap}\n`);
  for (const { name, points, seeds, isHidden } of tests)
    hash.update(`${lab}/${name} ${points} ${seeds.join(",")}${isHidden ? " hidden" : ""}\n`);
  return hash.digest("hex");
}
