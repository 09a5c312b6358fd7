/** The provenance of grades: a record of how they were produced. Only grades with matching records can be merged. */
import { without } from "../base/lists";
import { indexBy } from "../base/index-by";
import { sha256 } from "../base/platform/sha256";
import { sumBy } from "../base/sum";
import * as z from "zod";
import { LANGUAGES } from "../submission/language-list";
import type { StagedSubmission } from "./candidate/staged-submission";
import { lateRuleSchema, lateInWords } from "./time/deadline";
import { planHash, type LabPlan, type GradingPlan } from "./plan";
import type { GraderKit } from "./execute/grader-kit";

const count = z.number().int().nonnegative();

const labSchema = z.strictObject({
  lab: z.string(),
  points: count,
  tests: count,
  /** The total number of seeds across all tests. */
  seeds: count,
  withoutDeductions: z.literal(true).optional(),
  /** Only from before 0.15: the rule for points, of which there were several. */
  credit: z.enum(["all", "fraction"]).optional(),
  safetyCap: z.union([count, z.literal("scale")]).optional(),
  /** The SHA-256 of the tests, points and seeds, in hex. */
  hash: z.string(),
});

/**
 * The compiler version of each language other than TypeScript. It is absent if no graded submission uses the language.
 */
const versionsShape = Object.fromEntries(LANGUAGES.map(({ id }) => [id, z.string().optional()])) as Record<
  (typeof LANGUAGES)[number]["id"],
  z.ZodOptional<z.ZodString>
>;

export const provenanceSchema = z.strictObject({
  kit: z.strictObject({
    version: z.string(),
    hash: z.string(),
    nodeMajor: count,
    /** The kit's hash for each graded lab part. */
    labs: z.record(z.string(), z.string()),
    /** The hash of the code that explains failures, or "" if it is unknown. */
    explanations: z.string(),
    ...versionsShape,
  }),
  /** The salt's fingerprint. Absent if no seed is hidden. */
  salt: z.string().optional(),
  runsAll: z.boolean(),
  labs: z.array(labSchema),
  /** The deadline and the late penalty, if there are any. */
  late: lateRuleSchema.optional(),
  /** All settings from raftlab.config.ts. */
  settings: z.unknown().optional(),
  /** The fingerprint of the key, if a bug hunt was graded. */
  hunt: z.string().optional(),
  /** The shard, such as `2/8`, if only part of the class was graded. */
  shard: z.string().optional(),
  /** The whole class, with the SHA-256 of each submission's files, in hex. */
  submissions: z.array(z.strictObject({ name: z.string(), hash: z.string(), dialect: z.string().optional() })),
});

export type Provenance = z.infer<typeof provenanceSchema>;

type GradingContext = Pick<Provenance, "late" | "shard" | "settings" | "hunt">;

/** @param all the whole class, even if only one shard is graded here */
export function buildProvenance(
  all: readonly Pick<StagedSubmission, "name" | "hash" | "dialect">[],
  { labs, runsAll, salt }: GradingPlan,
  kit: GraderKit,
  { late, shard, settings, hunt }: GradingContext,
): Provenance {
  const hashes = Object.fromEntries(labs.map(({ lab }) => [lab, kit.labs[lab]]));
  return {
    kit: { ...kit, labs: hashes },
    salt,
    runsAll,
    labs: labs.map(summarizeLabPlan),
    // Drop the time zone, which grades don't record.
    late: late && lateRuleSchema.strip().parse(late),
    settings,
    shard,
    hunt,
    submissions: all.map(({ name, hash, dialect }) => ({ name, hash, dialect })),
  };
}

function summarizeLabPlan(plan: LabPlan): Provenance["labs"][number] {
  return {
    lab: plan.lab,
    points: sumBy(plan.tests, ({ points }) => points),
    tests: plan.tests.length,
    seeds: sumBy(plan.tests, ({ seeds }) => seeds.length),
    ...(!plan.hasDeductions && { withoutDeductions: true }),
    hash: planHash(plan),
  };
}

function describeRule({ labs: [lab] }: Provenance): string {
  if (lab?.credit && lab.safetyCap !== "scale") return `cap ${lab.safetyCap ?? "none"}, credit ${lab.credit}`;
  return lab?.withoutDeductions ? "no deductions" : "deductions";
}

/**
 * Returns a phrase for the first difference between two gradings, or undefined if their options and submissions match.
 */
export function differenceBetween(...gradings: { provenance?: Provenance | undefined }[]): string | undefined {
  const [one, other] = gradings.map(({ provenance }) => provenance);
  if (one === undefined || other === undefined) return one === other ? undefined : "a different version of raftlab";
  const { added, changed, moved, gone } = compareClasses(one.submissions, other.submissions);
  return [
    ...describeDifferences(one, other),
    ...added.map((name) => `a class that also includes ${name}`),
    ...changed.map((name) => `different files for ${name}`),
    ...moved.map((name) => `a different dialect for ${name}`),
    ...gone.map((name) => `a class without ${name}`),
  ].at(0);
}

/** Returns a phrase for each difference in how two gradings were made. It ignores their submissions. */
export function describeDifferences(one: Provenance, other: Provenance): string[] {
  return findDifferences(one, other).map(([what, first, second]) => `${what} (${first} vs. ${second})`);
}

/** Like {@link describeDifferences}, but worded as changes from an earlier grading to a later one. */
export function describeChanges(before: Provenance, now: Provenance): string[] {
  return findDifferences(before, now).map(([what, was, is]) => `${what}: ${is} instead of ${was}`);
}

/**
 * One respect in which two gradings can differ: a phrase for the difference, and a function that returns the value to
 * compare.
 */
type Aspect = [what: string, of: (each: Provenance) => unknown];

function perLab(field: "points" | "tests" | "seeds"): Aspect[1] {
  return ({ labs }) => labs.map((each) => `${each.lab}: ${each[field]}`).join(", ");
}

/** Compares two kits. If their versions are equal, it compares only the code of the lab parts that both graded. */
function kitAspect(one: GraderKit, other: GraderKit): Aspect {
  if (one.version !== other.version)
    return ["a different version of raftlab", ({ kit }) => `${kit.version} (${kit.hash.slice(0, 12)})`];
  const changed = Object.keys(one.labs).filter((lab) => (other.labs[lab] ?? one.labs[lab]) !== one.labs[lab]);
  const hashesOf = ({ kit }: Provenance) => changed.map((lab) => `${lab}: ${kit.labs[lab].slice(0, 12)}`).join(", ");
  return ["different test code or bounds", hashesOf];
}

function findDifferences(one: Provenance, other: Provenance): [what: string, first: unknown, second: unknown][] {
  const isOneVersion = one.kit.version === other.kit.version;
  const aspects: Aspect[] = [
    kitAspect(one.kit, other.kit),
    ["a different major version of Node", ({ kit }) => kit.nodeMajor],
    // If a grading has no submission in a language, it is compatible with any version of that language's compiler.
    ...LANGUAGES.map(({ id, name }): Aspect => [
      `a different version of ${name}`,
      ({ kit }) => one.kit[id] && other.kit[id] && kit[id],
    ]),
    ["different labs", ({ labs }) => labs.map(({ lab }) => lab).join(", ")],
    ["a different --run-all", ({ runsAll }) => (runsAll ? "yes" : "no")],
    ["a different rule for points", describeRule],
    ["a different salt", ({ salt }) => (salt === undefined ? "none" : `fingerprint ${salt}`)],
    ["different points", perLab("points")],
    ["different tests", perLab("tests")],
    ["a different number of seeds", perLab("seeds")],
    ["a different bug hunt", ({ hunt }) => hunt ?? "none"],
    ["a different rule for late submissions", ({ late }) => lateInWords(late)],
    // The settings include the kit's defaults, so between versions they differ without any edit.
    ["different settings in raftlab.config.ts", ({ settings }) => isOneVersion && hashOfSettings(settings)],
    ["different tests or seeds", ({ labs }) => labs.map(({ hash }) => hash.slice(0, 12)).join(", ")],
  ];
  const differing = aspects.filter(([, valueOf]) => valueOf(one) !== valueOf(other));
  // The last entry is a catch-all hash, so report it only if nothing more specific differs.
  const listed = differing.length > 1 ? differing.filter((aspect) => aspect !== aspects.at(-1)) : differing;
  return listed.map(([what, valueOf]) => [what, valueOf(one), valueOf(other)]);
}

/** The settings of handouts and the site, which no grade depends on. */
export const RELEASE_SETTINGS = ["approvedFiles", "givenAway", "playground"];

function hashOfSettings(settings: unknown): string {
  if (settings === undefined) return "none";
  const graded = Object.entries(settings ?? {}).filter(([name]) => !RELEASE_SETTINGS.includes(name));
  return sha256([JSON.stringify(Object.fromEntries(graded))]).slice(0, 12);
}

type SubmissionList = Provenance["submissions"];

/**
 * Returns the names of the submissions in which a class differs from an earlier one. `moved` has those with another
 * dialect.
 */
export function compareClasses(
  before: SubmissionList,
  now: SubmissionList,
): Record<"added" | "changed" | "moved" | "gone", string[]> {
  const [was, is] = [before, now].map((all) => indexBy(all, "name"));
  const differing = (field: "hash" | "dialect"): string[] =>
    [...is.keys()].filter((name) => was.has(name) && was.get(name)![field] !== is.get(name)![field]);
  return {
    added: without(is.keys(), was.keys()),
    changed: differing("hash"),
    moved: differing("dialect"),
    gone: without(was.keys(), is.keys()),
  };
}
