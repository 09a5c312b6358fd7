/**
 * The one result model of a grade: what the journal keeps, and what every report and every format is a function of.
 * Everything here but `cost` and `program` is the same on every machine.
 */
import * as z from "zod";
import { sumBy } from "../base/sum";
import { LAB_POINTS } from "../course/added";
import { problemSchema, thoroughnessSchema, violationSchema } from "../report/results-schema";
import { adjustedTotal, adjustmentInWords, adjustmentSchema } from "./adjustment";
import { latenessInWords, latenessSchema } from "./roster/lateness";
import { provenanceSchema } from "./provenance";
import { studentSchema } from "./roster/student";

const count = z.number().int().nonnegative();

/** Of a test that failed: its first failing run. */
const failureSchema = z.strictObject({
  token: z.string(),
  violation: violationSchema,
  /** The message as a terminal shows it, without colours. */
  message: z.string(),
  /** The message without anything that the submission had a say in; absent in grades of before there was one. */
  outline: z.string().optional(),
  /** By what failures of a class are put together: the rule that was broken first, or else the law. */
  cause: z.string(),
});

const plainTestSchema = z.strictObject({
  scenario: z.string(),
  title: z.string(),
  /** Its file lies in `hidden/`: students get only its verdict and its points. */
  hidden: z.literal(true).optional(),
  points: count,
  earned: z.number().nonnegative(),
  /** `not-run`: what the lab needs failed. */
  verdict: z.enum(["pass", "fail", "unknown", "not-started", "not-run"]),
  seedsPlanned: count,
  /** Up to the first that cost the test its points, unless all were asked for. */
  seedsRun: count,
  /** Under a safety cap, a seed also counts if only an audit or a walk failed after it. The verdict is `fail` then. */
  seedsPassed: count,
  /** How many seeds are open, and how many of these passed with all their audits and walks. Older grades don't say. */
  openSeeds: z.strictObject({ planned: count, passed: count }).optional(),
  /** The first of its runs that caps the lab part. */
  cappedBy: z.strictObject({ token: z.string(), because: z.enum(["safety", "follow-up"]) }).optional(),
  /** Why it is unknown, in one sentence. */
  reason: z.string().optional(),
  failure: failureSchema.optional(),
  /** What else is to be said of it, in one sentence: that it depends on the machine. */
  note: z.string().optional(),
  /** SHA-256 of the hashes of its runs' traces, hex: two gradings saw the same exactly when these are. */
  hash: z.string(),
});

type PlainTest = z.infer<typeof plainTestSchema>;

/** What a test can't be, in a clause: files are read that anybody may have changed. */
function objectionToTest({
  points,
  earned,
  verdict,
  seedsPlanned,
  seedsRun,
  seedsPassed,
}: PlainTest): string | undefined {
  if (earned > points) return `${earned} points of ${points}`;
  if (seedsPassed > seedsRun || seedsRun > seedsPlanned)
    return `${seedsPassed} seeds passed of ${seedsRun} that were run of ${seedsPlanned}`;
  if (verdict === "pass" && seedsPassed === 0) return "passed, but without a run";
  if (verdict === "pass" && (earned !== points || seedsPassed !== seedsPlanned)) return "passed, but not in whole";
  if (earned > rounded((points * seedsPassed) / seedsPlanned)) return "more points than its seeds have earned";
  return undefined;
}

const testSchema = plainTestSchema.superRefine((test, context) => object(objectionToTest(test), context));

/** One lab part of one submission. */
const plainLabSchema = z.strictObject({
  lab: z.string(),
  /** `graded`; `not-run`; `rejected`, with problems; `fault`: the machine's or the kit's, and no grade. */
  status: z.enum(["graded", "not-run", "rejected", "fault"]),
  points: count,
  earned: z.number().nonnegative(),
  /** The most that it can earn, if one of its tests caps it. */
  cap: count.optional(),
  /** Why it isn't graded, in a sentence. */
  because: z.string().optional(),
  /** A part with a fault has hidden tests, which `because` may quote. */
  hasHiddenTests: z.literal(true).optional(),
  problems: z.array(problemSchema),
  tests: z.array(testSchema),
  /** Of a lab part in which all tests passed: how much their runs have seen. */
  thoroughness: thoroughnessSchema.optional(),
});

type PlainLab = z.infer<typeof plainLabSchema>;

function objectionToLab({ status, points, earned, cap = points, tests }: PlainLab): string | undefined {
  if (status !== "graded") return earned > 0 || tests.length > 0 ? `${status}, with points or tests` : undefined;
  if (new Set(tests.map(({ scenario }) => scenario)).size < tests.length) return "a test twice";
  if (points !== sumBy(tests, (test) => test.points))
    return `${points} points to be had, which aren't those of its tests`;
  const ofTests = sumBy(tests, (test) => test.earned);
  return rounded(earned) === rounded(Math.min(cap, ofTests))
    ? undefined
    : `${earned} points, which aren't those of its tests`;
}

const labSchema = plainLabSchema.superRefine((lab, context) => object(objectionToLab(lab), context));

function object(
  message: string | undefined,
  context: { addIssue(issue: { code: "custom"; message: string }): void },
): void {
  if (message !== undefined) context.addIssue({ code: "custom", message });
}

/** What a schema has against a value, in a clause: the first thing, and where it is. */
export function objectionIn({ issues: [first] }: z.ZodError): string {
  const where = first.path.length === 0 ? "" : `${first.path.join(".")}: `;
  return `${where}${first.message}`;
}

/** What a lab part came to, and what it took: times differ from run to run. */
export const doneSchema = z.strictObject({
  result: labSchema,
  cost: z.strictObject({ cpuMs: z.number().nonnegative(), wallMs: z.number().nonnegative(), attempts: count }),
  /**
   * The hashes of the compiled program and of its sources, and whether a run that passed printed a place in them. Absent in lines
   * of an older kit, and where the machine had a say in the result.
   */
  program: z
    .strictObject({ compiled: z.string(), sources: z.string(), logsLines: z.literal(true).optional() })
    .optional(),
});

/** A line of the journal: a lab part, and what it is a function of. */
export const unitSchema = doneSchema.extend({
  submission: z.string(),
  submissionHash: z.string(),
  /** Of kit, Node major and plan. */
  groundHash: z.string(),
  /** The hash of the code that worded its failures; absent in lines of an older kit. */
  explanations: z.string().optional(),
});

export type TestGrade = z.infer<typeof testSchema>;
export type LabGrade = z.infer<typeof labSchema>;
export type Unit = z.infer<typeof unitSchema>;

/** One submission, all labs. */
const gradeSchema = z.strictObject({
  submission: z.string(),
  submissionHash: z.string(),
  /** What was said of its files. */
  notes: z.array(z.string()),
  labs: z.array(labSchema),
  /** Whose it is, where a roster says so: several in a group. */
  students: z.array(studentSchema).optional(),
  /** Absent for what came in time. */
  lateness: latenessSchema.optional(),
  /** What the instructor changed of the total; absent for nothing. */
  adjustments: z.array(adjustmentSchema).optional(),
  /** What whole lab parts count in the total, where that isn't {@link LAB_POINTS}. */
  worth: z.record(z.string(), z.number().positive()).optional(),
});

export type Grade = z.infer<typeof gradeSchema>;

/** grades.json: what reports, formats and comparisons read. */
export const gradesFileSchema = z.strictObject({
  format: z.literal("raftlab/grades/1"),
  /** Absent in files of an older kit. */
  provenance: provenanceSchema.optional(),
  grades: z.array(gradeSchema),
  /** Who of the roster handed in nothing. */
  absent: z.array(studentSchema).optional(),
});

export type GradesFile = z.infer<typeof gradesFileSchema>;

/** Whether there is a number to give: a fault or an unknown test means that it must be graded again. */
export function isGraded({ labs }: Pick<Grade, "labs">): boolean {
  return labs.every(({ status, tests }) => status !== "fault" && tests.every(({ verdict }) => verdict !== "unknown"));
}

/** All that a total depends on. */
type Counted = Pick<Grade, "labs" | "lateness" | "worth" | "adjustments">;

/** Returns the total (the weighted points of all labs, less the late penalty, then adjusted), and what was to be had. */
export function pointsOf({ labs, lateness, worth = {}, adjustments = [] }: Counted): {
  earned: number;
  points: number;
} {
  const weightOf = ({ lab }: LabGrade): number => (worth[lab] ?? LAB_POINTS) / LAB_POINTS;
  const sum = (of: "earned" | "points"): number => sumBy(labs, (lab) => lab[of] * weightOf(lab));
  const share = 1 - (lateness?.percent ?? 0) / 100;
  return { earned: rounded(adjustedTotal(sum("earned") * share, adjustments)), points: rounded(sum("points")) };
}

/** Whether there is a grade, and it has all points or more. */
export function hasAllPoints(grade: Counted): boolean {
  const { earned, points } = pointsOf(grade);
  return isGraded(grade) && earned >= points;
}

/** Returns the sentences that say why a total differs from what the lab parts earned. */
export function correctionsInWords({ lateness, adjustments = [] }: Counted): string[] {
  return [...(lateness?.percent ? [latenessInWords(lateness)] : []), ...adjustments.map(adjustmentInWords)];
}

/** To a hundredth: what fractions of seeds leave behind it is nobody's grade. */
export function rounded(points: number): number {
  return Math.round(points * 100) / 100;
}
