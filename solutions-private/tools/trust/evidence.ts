/** The files in solutions-private/evidence from which the trust page is generated. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { kitRoot } from "../../../tester/base/kit-root";
import { sumBy } from "../../../tester/base/sum";

export const EVIDENCE_FILE = "solutions-private/evidence/trust.json";
export const POINTS_FILE = "solutions-private/evidence/points.json";
export const WALKS_FILE = "solutions-private/evidence/walks.json";
const NEW_BUGS_FILE = "solutions-private/evidence/first-sight.json";

/** The kinds of error that a campaign counts, named and ordered as on the trust page. */
export const ERRORS = {
  missed: "A buggy program passes the graded tests",
  uncharged: "A bug costs nothing in its own lab part",
  onlyWarned: "A bug costs nothing there, but gets a warning",
  fault: "A bug causes an internal error",
  falseAlarm: "A correct program doesn't pass a lab part",
  falseWarning: "A correct program gets a warning in a lab part",
  overpaid: "A fake earns over 5 undeserved points in a lab part",
  invented: "The diagnosis reports a mistake in a correct Raft's run",
  disputed: "The laws and the oracle disagree about a run",
} as const;

export type ErrorName = keyof typeof ERRORS;
export const ERROR_NAMES = Object.keys(ERRORS) as ErrorName[];

/** The kit's design accepts these errors if they are rare. Any other is a defect. */
export const TOLERATED: readonly ErrorName[] = ["uncharged", "onlyWarned", "falseWarning"];

const count = z.number().int().nonnegative();

const tallySchema = z.strictObject({
  trials: count,
  /** One line per error, with the program's name and, if there is one, the run's token. */
  cases: z.array(z.string()),
});

/** The number of trials for one kind of error, and the cases in which it occurred. */
export type ErrorTally = z.infer<typeof tallySchema>;

export type ErrorTallies = Partial<Record<ErrorName, ErrorTally>>;

const checkoutSchema = z.strictObject({ commit: z.string(), hasChanges: z.boolean() });

/** A commit, and whether the files had uncommitted changes. */
export type Checkout = z.infer<typeof checkoutSchema>;

const originSchema = z.strictObject({
  /** A prefix of the kit's hash. */
  kit: z.string(),
  /** Null if the kit was measured without git. */
  checkout: checkoutSchema.nullable(),
  day: z.string(),
});

/** What was measured, and when. */
export type Origin = z.infer<typeof originSchema>;

const evidenceSchema = originSchema.extend({
  format: z.literal("raftlab/trust/2"),
  /** The time that the campaign took, including earlier invocations. */
  minutes: z.number(),
  /** The size of the bank. `wrong` includes the `indistinguishable` programs. */
  bank: z.strictObject({ wrong: count, indistinguishable: count, correct: count, fakes: count }),
  /** The number of correct programs that ran. */
  correctPrograms: count,
  /** For each lab part: how often a correct program was graded, and how many walks and audits that took in all. */
  labs: z.record(z.string(), z.strictObject({ grades: count, extraRuns: count })),
  findings: z.record(z.enum(ERROR_NAMES), tallySchema),
});

export type Evidence = z.infer<typeof evidenceSchema>;

export function sumOf(samples: readonly ErrorTallies[]): Evidence["findings"] {
  const entries = ERROR_NAMES.map((name) => {
    const all = samples.flatMap((findings) => findings[name] ?? []);
    return [name, { trials: sumBy(all, ({ trials }) => trials), cases: all.flatMap(({ cases }) => cases) }];
  });
  return Object.fromEntries(entries) as Evidence["findings"];
}

const pointsSchema = originSchema.extend({
  /**
   * The buggy programs that were graded with each salt, those whose score was steady, and the most that share a score.
   */
  programs: count,
  steady: count,
  tied: count,
  /** The fixes of one bug in a program with two, and those that raised or lowered the score. */
  fixes: count,
  raised: count,
  lowered: count,
});

/** How well points follow the program. It has its own file, because its series can be measured without the others. */
export type PointsEvidence = z.infer<typeof pointsSchema>;

const walksSchema = originSchema.extend({
  /** The number of correct programs that ran, and the lab parts in which they did. */
  programs: count,
  labs: z.array(z.string()),
  /** The walks with random faults. */
  walks: count,
  situations: count,
  /** The audits of those walks, and of the test runs that they followed. */
  audits: count,
  /** The program and the token of each error. A seed gives at most one charge, and one warning for each law. */
  charges: z.array(z.string()),
  warnings: z.array(z.string()),
});

/** How often extra runs err on correct programs. */
export type WalksEvidence = z.infer<typeof walksSchema>;

export type WalksSample = Pick<WalksEvidence, "walks" | "situations" | "audits" | "charges" | "warnings">;

export function countRuns({ walks, situations, audits }: WalksSample): number {
  return walks + situations + audits;
}

function read(file: string): unknown {
  return JSON.parse(readFileSync(join(kitRoot(), file), "utf8"));
}

export function readEvidence(): Evidence {
  return evidenceSchema.parse(read(EVIDENCE_FILE));
}

export function readPoints(): PointsEvidence {
  return pointsSchema.parse(read(POINTS_FILE));
}

export function readWalks(): WalksEvidence {
  return walksSchema.parse(read(WALKS_FILE));
}

const reportedBugSchema = z.object({
  kind: z.enum(["safety", "progress"]),
  /** Its points in its own lab part, under each salt. */
  points: z.array(z.number()),
});

/** A bug from a public report, and its first grades. */
export type ReportedBug = z.infer<typeof reportedBugSchema>;

/** Returns this release's sample of bugs. */
export function readReportedBugs(): ReportedBug[] {
  return z.object({ cases: z.array(reportedBugSchema) }).parse(read(NEW_BUGS_FILE)).cases;
}
