/** Where a set of grades comes from: all that two sets must have in common to be one class's. */
import { sumBy } from "../base/sum";
import { sha256 } from "../base/platform/sha256";
import * as z from "zod";
import { LANGUAGES } from "../submission/languages";
import type { Candidate } from "./intake/candidate";
import type { LateRule } from "./roster/lateness";
import { planHash, type LabPlan, type Plan } from "./plan";
import { DATE_ORDERS } from "./roster/time/day";
import type { GraderKit } from "./execute/grader-kit";

const count = z.number().int().nonnegative();

/** A Date holds no other. */
const instantMs = z.number().min(-8.64e15).max(8.64e15);

const labSchema = z.strictObject({
  lab: z.string(),
  points: count,
  tests: count,
  /** Of all tests together. */
  seeds: count,
  credit: z.enum(["all", "fraction"]),
  /** Absent without a cap. */
  safetyCap: count.optional(),
  /** SHA-256 of tests, points and seeds, hex. */
  hash: z.string(),
});

/** The version of each other language than TypeScript; absent if no graded submission is written in it. */
const versionsShape = Object.fromEntries(LANGUAGES.map(({ id }) => [id, z.string().optional()])) as Record<
  (typeof LANGUAGES)[number]["id"],
  z.ZodOptional<z.ZodString>
>;

export const provenanceSchema = z.strictObject({
  kit: z.strictObject({
    version: z.string(),
    hash: z.string(),
    nodeMajor: count,
    /** The kit's hash for each lab part that was graded; absent in grades of an older kit, like the next field. */
    labs: z.record(z.string(), z.string()).optional(),
    explanations: z.string().optional(),
    ...versionsShape,
  }),
  /** Fingerprint of the salt; absent where no seed is hidden. */
  salt: z.string().optional(),
  runsAll: z.boolean(),
  labs: z.array(labSchema),
  /** What was late, and what it cost; absent in grades of an older kit. */
  late: z
    .strictObject({ dueMs: instantMs.optional(), percentADay: z.number(), dateOrder: z.enum(DATE_ORDERS).optional() })
    .optional(),
  /** All of raftlab.config.ts; absent in grades of an older kit. */
  settings: z.unknown().optional(),
  /** Fingerprint of a bug hunt's key; absent where labs were graded. */
  hunt: z.string().optional(),
  /** `2/8`, where only a part of the class was graded. */
  shard: z.string().optional(),
  /** The whole class, with the SHA-256 of each submission's files, hex. */
  submissions: z.array(z.strictObject({ name: z.string(), hash: z.string(), dialect: z.string().optional() })),
});

export type Provenance = z.infer<typeof provenanceSchema>;

/** What else grades depend on. */
interface Circumstances {
  late?: LateRule;
  shard?: string | undefined;
  settings?: unknown;
  hunt?: string | undefined;
}

/** @param all the whole class, whatever part of it is graded here */
export function provenanceOf(
  all: readonly Pick<Candidate, "name" | "hash" | "dialect">[],
  { labs, runsAll, salt }: Plan,
  kit: GraderKit,
  { late, shard, settings, hunt }: Circumstances = {},
): Provenance {
  const hashes = kit.labs && Object.fromEntries(labs.map(({ lab }) => [lab, kit.labs![lab]]));
  return {
    kit: { ...kit, labs: hashes },
    salt,
    runsAll,
    labs: labs.map(labOf),
    late: late && { dueMs: late.dueMs, percentADay: late.percentADay, dateOrder: late.dateOrder },
    settings,
    shard,
    hunt,
    submissions: all.map(({ name, hash, dialect }) => ({ name, hash, dialect })),
  };
}

function labOf(plan: LabPlan): Provenance["labs"][number] {
  return {
    lab: plan.lab,
    points: sumBy(plan.tests, ({ points }) => points),
    tests: plan.tests.length,
    seeds: sumBy(plan.tests, ({ seeds }) => seeds.length),
    credit: plan.credit,
    safetyCap: plan.safetyCap,
    hash: planHash(plan),
  };
}

/** How the second differs from the first, in a clause; `undefined` where both can be one class's. */
export function differenceBetween(one: Provenance, other: Provenance): string | undefined {
  return waysToDiffer(one, other).at(0) ?? differenceOfClass(one.submissions, other.submissions);
}

/** All ways in which two gradings differ, whatever they graded, each in a clause. */
export function waysToDiffer(one: Provenance, other: Provenance): string[] {
  return differences(one, other).map(([what, first, second]) => `${what} (${first}, and ${second})`);
}

/** The same for a grading and a later one. */
export function waysChanged(before: Provenance, now: Provenance): string[] {
  return differences(before, now).map(([what, was, is]) => `${what}: ${is}, instead of ${was}`);
}

type Aspect = [what: string, of: (each: Provenance) => unknown];

/** Within one version, a lab part that isn't graded may differ. */
function kitAspect(one: GraderKit, other: GraderKit): Aspect {
  if (one.version !== other.version || one.labs === undefined || other.labs === undefined)
    return ["another version of raftlab", ({ kit }) => `${kit.version} (${kit.hash.slice(0, 12)})`];
  const changed = Object.keys(one.labs).filter((lab) => (other.labs![lab] ?? one.labs![lab]) !== one.labs![lab]);
  const hashesOf = ({ kit }: Provenance) => changed.map((lab) => `${lab}: ${kit.labs![lab].slice(0, 12)}`).join(", ");
  return ["other code or bounds for its tests", hashesOf];
}

function differences(one: Provenance, other: Provenance): [what: string, first: unknown, second: unknown][] {
  const aspects: Aspect[] = [
    kitAspect(one.kit, other.kit),
    ["another Node major", ({ kit }) => kit.nodeMajor],
    // Grades without a submission in a language fit every version of it.
    ...LANGUAGES.map(({ id, name }): Aspect => [
      `another version of ${name}`,
      ({ kit }) => one.kit[id] && other.kit[id] && kit[id],
    ]),
    ["other labs", ({ labs }) => labs.map(({ lab }) => lab).join(", ")],
    ["another --run-all", ({ runsAll }) => (runsAll ? "yes" : "no")],
    ["another --credit", ({ labs }) => labs[0]?.credit],
    ["another --safety-cap", ({ labs }) => labs[0]?.safetyCap ?? "none"],
    ["another salt", ({ salt }) => (salt === undefined ? "none" : `one with the fingerprint ${salt}`)],
    ["other points", ({ labs }) => labs.map(({ lab, points }) => `${lab}: ${points}`).join(", ")],
    ["other tests", ({ labs }) => labs.map(({ lab, tests }) => `${lab}: ${tests}`).join(", ")],
    ["another number of seeds", ({ labs }) => labs.map(({ lab, seeds }) => `${lab}: ${seeds}`).join(", ")],
    ["another bug hunt", ({ hunt }) => hunt ?? "none"],
    ["another rule for late submissions", ({ late }) => lateInWords(late)],
    ["other settings in raftlab.config.ts", ({ settings }) => hashOfSettings(settings)],
    ["other tests or seeds", ({ labs }) => labs.map(({ hash }) => hash.slice(0, 12)).join(", ")],
  ];
  const ways = aspects.filter(([, of]) => of(one) !== of(other));
  // The last aspect follows from most others, and says something only where it stands alone.
  const told = ways.length > 1 ? ways.filter((way) => way !== aspects.at(-1)) : ways;
  return told.map(([what, of]) => [what, of(one), of(other)]);
}

function hashOfSettings(settings: unknown): string {
  return settings === undefined ? "none" : sha256([JSON.stringify(settings)]).slice(0, 12);
}

function lateInWords({ dueMs, percentADay }: LateRule = { percentADay: 0 }): string {
  const due = dueMs === undefined ? "no deadline" : `due ${new Date(dueMs).toISOString()}`;
  return `${due}, ${percentADay} % a day`;
}

function differenceOfClass(one: Provenance["submissions"], other: Provenance["submissions"]): string | undefined {
  const known = new Map(one.map((each) => [each.name, each]));
  const added = other.find(({ name }) => !known.has(name));
  const changed = other.find(({ name, hash }) => known.has(name) && known.get(name)!.hash !== hash);
  const moved = other.find(({ name, dialect }) => known.has(name) && known.get(name)!.dialect !== dialect);
  if (added !== undefined) return `a class that has ${added.name} too`;
  if (changed !== undefined) return `other files of ${changed.name}`;
  if (moved !== undefined) return `another dialect for ${moved.name}`;
  const names = new Set(other.map(({ name }) => name));
  const gone = one.find(({ name }) => !names.has(name));
  return gone && `a class without ${gone.name}`;
}
