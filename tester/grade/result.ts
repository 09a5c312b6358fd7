/**
 * The data model of a grade, as stored in grades.json and in the journal of finished lab parts. A `Grade` is one
 * submission's result, with a `LabGrade` for each lab part and a `TestGrade` for each test. Every report and format is
 * derived from it. All fields except `cost` and `program` are the same on every machine.
 *
 * A submission is open if it gets no grade until the instructor settles a question, such as which files count. An extra
 * run is an audit, which replays a passing run and then injects new faults, or a walk, which has random faults from the
 * start.
 */
import * as z from "zod";
import { without } from "../base/lists";
import { CLARITIES } from "../explain/ease-of-fixing";
import { sumBy } from "../base/sum";
import { deductionSchema, problemSchema, thoroughnessSchema, violationSchema } from "../report/results-schema";
import { curveSchema } from "../report/performance/curve";
import { provenanceSchema } from "./provenance";
import { studentKey, studentSchema, type Student } from "./student";
import { FAMILIES } from "../score/families";
import { roundPoints } from "../score/round-points";
import type { Adjustment, Lateness } from "../score/corrections";
import { OPEN_KINDS } from "./candidate/staged-submission";
import { EXIT } from "../run/outcome";
import { studentRowSchema } from "./students/row";

export const adjustmentSchema = z.object({
  kind: z.enum(["add", "total"]),
  points: z.number(),
  reason: z.string(),
  /** The lab part whose column in a gradebook gets the points. */
  lab: z.string().optional(),
  written: z.object({ points: z.number(), outOf: z.number().positive() }).optional(),
  member: z.string().optional(),
  namesTeam: z.literal(true).optional(),
  givenFor: z.string().optional(),
  /** These three are only kept as they were stored. */
  madeFor: z.string().optional(),
  madeForStudents: z.array(z.string()).optional(),
  madeForParts: z.array(z.string()).optional(),
}) satisfies z.ZodType<Adjustment>;

const count = z.number().int().nonnegative();

/** A row of the ledger, which says what became of one file or folder of the download. */
export const ledgerRowSchema = z.strictObject({
  entry: z.string(),
  /** An open entry withholds a grade until the instructor settles it. */
  state: z.enum(["graded", "replaced", "not a submission", "open"]),
  /** The submission that the entry belongs to, or "". */
  submission: z.string(),
  /** Why the entry isn't graded. For an open entry, it also says how to settle it. */
  reason: z.string(),
});

export type LedgerRow = z.infer<typeof ledgerRowSchema>;

export const latenessSchema = z.object({
  days: z.number().int().positive().optional(),
  percent: z.number().min(0).max(100),
}) satisfies z.ZodType<Lateness>;

const failureSchema = z.strictObject({
  token: z.string(),
  violation: violationSchema,
  /** The message as a terminal shows it, without colors. */
  message: z.string(),
  /** The message without anything that the submission controls, or "" if there is none. */
  outline: z.string(),
  /** The key for grouping a class's failures: the first rule that was broken, or else the law's title. */
  cause: z.string(),
  /** Whether the message gives only the law, or also a clue or the cause. */
  clarity: z.enum(CLARITIES),
  /** Set if this extra run did no harm, and counts only because others broke the same law. */
  isRepeated: z.literal(true).optional(),
  /** Only in grades from before 0.15: a short run with a public seed that fails in the same way, and its story. */
  counterexample: z.strictObject({ token: z.string(), story: z.array(z.string()) }).optional(),
});

const plainTestSchema = z.strictObject({
  scenario: z.string(),
  title: z.string(),
  /** The test's file is in `hidden/`, so students see only its verdict and its points. */
  hidden: z.literal(true).optional(),
  points: count,
  earned: z.number().nonnegative(),
  /** `not-run` means that a prerequisite lab part failed. */
  verdict: z.enum(["pass", "fail", "unknown", "not-started", "not-run"]),
  seedsPlanned: count,
  /**
   * The most that `seedsPlanned` could be. Set if that number depends on the program, because the test ends once it has
   * reached its goals, or runs spare seeds after a failure.
   */
  seedsMax: count.optional(),
  /** The goals that no run of a passing test reached. They cost no points. */
  notExercised: z.array(z.string()).optional(),
  /** May be less than `seedsPlanned`, as after an endless loop. */
  seedsRun: count,
  /** This includes seeds whose run passed but whose audit or walk failed. The verdict is still `fail`. */
  seedsPassed: count,
  /** Only in grades from before 0.15: the number of public seeds, and how many of them passed. */
  openSeeds: z.strictObject({ planned: count, passed: count }).optional(),
  /** The test's first run that causes a deduction. Scores call it `penalizedBy`. */
  cappedBy: z.strictObject({ token: z.string(), because: z.enum(["safety", "follow-up"]) }).optional(),
  /** The families (kinds) of the audits and walks that failed. */
  failedFamilies: z.array(z.enum(FAMILIES)).optional(),
  /** Why the verdict is unknown, in one sentence. */
  reason: z.string().optional(),
  failure: failureSchema.optional(),
  /** An additional remark in one sentence, such as that the result depends on the machine. */
  note: z.string().optional(),
  /** Set if a run gave a different result when it was repeated. */
  isUnrepeatable: z.literal(true).optional(),
  /** For a test of failovers: their times. */
  curves: z.array(curveSchema).optional(),
  /** Findings that cost no points. */
  warnings: z
    .array(
      z.object({
        file: z.string().optional(),
        line: z.number().optional(),
        law: z.string().optional(),
        isFailure: z.literal(true).optional(),
        text: z.string(),
        token: z.string(),
      }),
    )
    .optional(),
  /**
   * A SHA-256 in hex, which is the same for identical runs. It covers the statistics of each passing run, and the
   * trace of any other.
   */
  hash: z.string(),
});

type PlainTest = z.infer<typeof plainTestSchema>;

/** Returns a phrase that describes any inconsistency in a test's result, as can arise if someone edits the file. */
function findTestInconsistency({
  points,
  earned,
  verdict,
  seedsPlanned,
  seedsRun,
  seedsPassed,
}: PlainTest): string | undefined {
  if (earned > points) return `it earns ${earned} points, but the maximum is ${points}`;
  if (seedsPassed > seedsRun || seedsRun > seedsPlanned)
    return `the seed counts are inconsistent: ${seedsPassed} passed, ${seedsRun} run, ${seedsPlanned} planned`;
  if (verdict === "pass" && seedsPassed === 0) return "it is marked as passed, but has no runs";
  if (verdict === "pass" && (earned !== points || seedsPassed !== seedsPlanned))
    return "it is marked as passed, but didn't earn all its points or pass all its seeds";
  if (earned > roundPoints((points * seedsPassed) / seedsPlanned)) return "it has more points than its seeds earned";
  return undefined;
}

const testSchema = plainTestSchema.superRefine((test, context) => addIssue(findTestInconsistency(test), context));

const plainLabSchema = z.strictObject({
  lab: z.string(),
  /** A `rejected` part has `problems`. `fault` means a machine or kit error, so there is no grade. */
  status: z.enum(["graded", "not-run", "rejected", "fault"]),
  points: count,
  earned: z.number().nonnegative(),
  /** Only from before 0.15: the maximum that a safety cap left the lab part. */
  cap: count.optional(),
  /** What the lab part loses beyond the points of its failed tests. Absent if nothing. */
  deductions: z.array(deductionSchema).optional(),
  /** Set if a test has no verdict: the score that the lab part gets even if the missing runs fail. */
  atLeast: z.number().nonnegative().optional(),
  /** Why the lab part isn't graded, as a sentence. */
  because: z.string().optional(),
  /**
   * Set on a fault if the lab part has hidden tests. The `because` text may then quote them, so students must not see
   * it.
   */
  hasHiddenTests: z.literal(true).optional(),
  /** Set on a fault if the kit can't test this lab part in this submission, so grading again won't help. */
  isUnsupported: z.literal(true).optional(),
  /** Set with `isUnsupported` if the reason is a failed run that the kit may have caused. */
  isInDoubt: z.literal(true).optional(),
  /** Set on a fault if the submission is open. `because` is for the instructor, and may name other students. */
  isOpen: z.literal(true).optional(),
  /** With `isOpen`, what the instructor must settle, if that was recorded. */
  openKind: z.enum(OPEN_KINDS).optional(),
  /** With `isOpen`, what is wrong with the upload itself. The student may see it. */
  objection: z.string().optional(),
  /** Set if the salt gave these seeds to this program alone. Other salted seeds are the class's, and so secret. */
  hasOwnSeeds: z.literal(true).optional(),
  /** Set if the instructor entered a total instead. */
  isByHand: z.literal(true).optional(),
  problems: z.array(problemSchema),
  /** The warnings of the part's build. The grade's own notes repeat them. */
  notes: z.array(z.string()).optional(),
  tests: z.array(testSchema),
  /** How much of the program's behavior the runs covered. Present only if all tests passed. */
  thoroughness: thoroughnessSchema.optional(),
});

type PlainLab = z.infer<typeof plainLabSchema>;

function findLabInconsistency({
  status,
  points,
  earned,
  cap = points,
  deductions,
  tests,
}: PlainLab): string | undefined {
  if (status !== "graded")
    return earned > 0 || tests.length > 0 ? `its status is ${status}, but it has points or tests` : undefined;
  if (new Set(tests.map(({ scenario }) => scenario)).size < tests.length) return "a test is listed twice";
  if (points !== sumBy(tests, (test) => test.points)) return `its maximum of ${points} points doesn't match its tests`;
  const earnedByTests = sumBy(tests, (test) => test.earned);
  const expected = Math.min(cap, earnedByTests - sumBy(deductions ?? [], (each) => each.points));
  return roundPoints(earned) === roundPoints(expected) ? undefined : `its ${earned} points don't match its tests`;
}

const labSchema = plainLabSchema.superRefine((lab, context) => addIssue(findLabInconsistency(lab), context));

function addIssue(message: string | undefined, context: z.RefinementCtx): void {
  if (message !== undefined) context.addIssue(message);
}

/** Returns the first validation error, with the path of the field. */
export function describeZodError({ issues: [first] }: z.ZodError): string {
  const where = first.path.length === 0 ? "" : `${first.path.join(".")}: `;
  return `${where}${first.message}`;
}

/** A lab part's result and its cost. The times vary from one grading to the next. */
export const doneSchema = z.strictObject({
  result: labSchema,
  cost: z.strictObject({ cpuMs: z.number().nonnegative(), wallMs: z.number().nonnegative(), attempts: count }),
  /**
   * The hashes of the compiled program and of its sources, and whether a passing run printed a source location. Absent
   * when the machine may have affected the result.
   */
  program: z
    .strictObject({ compiled: z.string(), sources: z.string(), logsLines: z.literal(true).optional() })
    .optional(),
});

/** One line of the journal: a lab part's result, and the inputs that determine it. */
export const unitSchema = doneSchema.extend({
  submission: z.string(),
  submissionHash: z.string(),
  /** The hash of the kit, Node's major version and the plan. */
  groundHash: z.string(),
  /** The hash of the code that wrote the failure messages. Without it, they count as outdated. */
  explanations: z.string().optional(),
});

export type Failure = z.infer<typeof failureSchema>;
export type TestGrade = z.infer<typeof testSchema>;
export type LabGrade = z.infer<typeof labSchema>;
/** A finished lab part of one submission, as one line of the journal records it. */
export type Unit = z.infer<typeof unitSchema>;

/**
 * A reason to withhold a total. It is about `late days` that a flag leaves unknown, a student's `row` in the roster or
 * the gradebook, or an `adjustment row`.
 */
const doubtSchema = z.looseObject({
  about: z.string(),
  /** The input that raises it. */
  source: z.string().optional(),
  /** Sentences for the instructor. */
  text: z.string(),
  /** Set if it withholds nothing, because the penalty is waived or would cost nothing. */
  isSettled: z.literal(true).optional(),
});

export type Doubt = z.infer<typeof doubtSchema>;

/** Of two tested attempts, the one that doesn't count. `earned` is its total after any penalty, if it has one. */
const otherAttemptSchema = z
  .object({ isNewer: z.boolean(), hash: z.string(), commit: z.string(), submitted: z.string(), earned: z.number() })
  .partial({ commit: true, submitted: true, earned: true });

const gradeSchema = z.strictObject({
  submission: z.string(),
  submissionHash: z.string(),
  /** The commit that has these files, if they came from git. */
  commit: z.string().optional(),
  otherAttempt: otherAttemptSchema.optional(),
  /** Where the files are in the student's repository. Absent for starter/, and if that isn't known. */
  folder: z.string().optional(),
  /** Remarks about the submission, such as which files were ignored. */
  notes: z.array(z.string()),
  labs: z.array(labSchema),
  /** The results of the public seeds, which a platform shows while it withholds `labs`. They never count. */
  preview: z.array(labSchema).optional(),
  /** The submission's authors, according to the roster. A team has several. */
  students: z.array(studentSchema).optional(),
  /** The authors, as the platform lists them, if it does. */
  submitters: z.array(studentSchema.pick({ name: true, id: true, login: true })).optional(),
  /** Set if the student submitted nothing, and has this grade only because of an adjustment. */
  isAbsent: z.literal(true).optional(),
  /** Set if the instructor has matched the submission to nobody. */
  isForNobody: z.literal(true).optional(),
  /** Absent if the submission was on time. */
  lateness: latenessSchema.optional(),
  /**
   * When the submission was made and when it was due, after any extension, in ISO 8601 and the class's zone. With
   * `seen`, it was pushed between two fetches, and `submitted` is the earlier one.
   */
  times: z.object({ submitted: z.string(), due: z.string(), seen: z.string().optional() }).optional(),
  /** Set if these files have no time, and the instructor has vouched that they were punctual. */
  isOnTime: z.literal(true).optional(),
  /** Set if the download or the gradebook gives other late days than the time that counts. */
  timeDispute: z.string().optional(),
  /** There is no total until each of these is settled. */
  doubts: z.array(doubtSchema).optional(),
  /** The attempt's place in the platform's order. It is greater for a newer attempt. */
  uploadOrder: z.number().optional(),
  /** These are only kept as they were stored. */
  sightings: z.array(z.unknown()).optional(),
  adjustments: z.array(adjustmentSchema).optional(),
  /** The further adjustments of single members of the team. Each names its `member`. */
  memberAdjustments: z.array(adjustmentSchema).optional(),
  /** The zeros for missing work that this submission has replaced. They have no effect. */
  lapsedAdjustments: z.array(adjustmentSchema).optional(),
  /** The weight of each lab part in the total, where it differs from 100. */
  worth: z.record(z.string(), z.number().positive()).optional(),
});

export type Grade = z.infer<typeof gradeSchema> & {
  /** Set on one member's own grade, which is derived from her team's and never stored. */
  member?: Student;
};

const absentSchema = studentSchema.extend({
  /** Set if a submission may be this student's, or if her graded one is lost. It says which, and how to settle that. */
  open: z.string().optional(),
  /** With `open`, the names of those submissions, or none for a lost one. */
  mayOwn: z.array(z.string()).optional(),
});

/** A student on the roster who has no submission. */
export type Absent = z.infer<typeof absentSchema>;

/** The schema of grades.json, which reports, formats and comparisons read. */
export const gradesFileSchema = z.strictObject({
  format: z.literal("raftlab/grades/1"),
  /** How the grades were made. A folder that has no such record never gets a made-up one. */
  provenance: provenanceSchema.optional(),
  grades: z.array(gradeSchema),
  /** The students on the roster who have no submission. */
  absent: z.array(absentSchema).optional(),
  /** Each entry of the download, for the whole class, if they were recorded. */
  ledger: z.array(ledgerRowSchema).optional(),
  /** The table of students, for the whole class. Absent without a roster or a gradebook. */
  students: z.array(studentRowSchema).optional(),
  /** Set if a gradebook gets these points as they are, instead of scaled to its column. A regrade ends that. */
  unscaled: z.literal(true).optional(),
  /** Set if `students` was inferred from the grades, and knows only this shard's submissions. A regrade ends that. */
  hasInferredStudents: z.literal(true).optional(),
  /** Set if the roster, the gradebook or the download wasn't in Unicode, so that its names may be misread. */
  hasLegacyNames: z.literal(true).optional(),
});

export type GradesFile = z.infer<typeof gradesFileSchema>;

export function submissionNamesOf(grades: readonly Grade[]): string[] {
  return grades.map(({ submission }) => submission);
}

/** Returns the submissions that another shard grades. */
export function submissionsOfOtherShards({ grades, provenance }: Pick<GradesFile, "grades" | "provenance">): string[] {
  return without(provenance?.submissions.map(({ name }) => name) ?? [], submissionNamesOf(grades));
}

/** Returns whether the submission has a grade. It has none after a fault, or if a test with points has no verdict. */
export function isGraded({ labs }: Pick<Grade, "labs">): boolean {
  return labs.every(isLabGraded);
}

export function isLabGraded({ status, tests }: LabGrade): boolean {
  return status !== "fault" && !tests.some(isPending);
}

/** Whether the grade waits for this test's verdict. The test has then lost nothing yet. */
export function isPending({ verdict, points }: TestGrade): boolean {
  return verdict === "unknown" && points > 0;
}

/**
 * Whether the test's failure can be replayed and explained. It can't if the watchdog killed the run, which leaves no
 * trace (the violation's event number `n` is then 0), or if the run depends on the machine and may not fail again (the
 * test then has a `note`).
 */
export function hasDiagnosis({ failure, note }: TestGrade): boolean {
  return failure !== undefined && failure.violation.n > 0 && note === undefined;
}

/** Returns the tests of all lab parts of a grade or a plan. */
export function testsOf<Test>({ labs }: { labs: readonly { tests: readonly Test[] }[] }): Test[] {
  return labs.flatMap(({ tests }) => tests);
}

/** Whether one of the submission's students also has another submission, so that it is unclear which one counts. */
export function isOneOfSeveral({ students = [] }: Pick<Grade, "students">): boolean {
  return students.some(({ submissions }) => submissions !== undefined);
}

/** Whether an unsettled doubt withholds the total. */
export function isWithheld({ doubts = [] }: Pick<Grade, "doubts">): boolean {
  return doubts.some(({ isSettled }) => !isSettled);
}

/** Returns the doubts that an unusable row of a table raises. Their texts may name other students. */
export function rowProblemsOf({ doubts = [] }: Pick<Grade, "doubts">): Doubt[] {
  return doubts.filter(({ about }) => about === "row" || about === "adjustment row");
}

/** Whether the total waits for the instructor's decision, whatever the tests say. */
export function isUnsettled(grade: Pick<Grade, "students" | "doubts">): boolean {
  return isOneOfSeveral(grade) || isWithheld(grade);
}

/** Whether the submission's total counts. Every output that shows or compares totals asks this. */
export function hasTotal(grade: Pick<Grade, "labs" | "students" | "doubts">): boolean {
  return isGraded(grade) && !isUnsettled(grade);
}

/** Returns what the instructor must settle before the submission is graded, if anything. */
export function whyOpen({ labs }: Pick<Grade, "labs">): string | undefined {
  const open = labs.find(({ isOpen }) => isOpen);
  return open && (open.because ?? "");
}

/** Returns the submissions that may belong to a student who has none. */
export function possiblyOwnedSubmissions({ absent = [] }: Pick<GradesFile, "absent">): Set<string> {
  return new Set(absent.flatMap(({ mayOwn = [] }) => mayOwn));
}

/**
 * Returns the lab parts that the kit can't test in this submission, such as `2D`. Grading again won't give them a
 * grade.
 */
export function untaken({ labs }: Pick<Grade, "labs">): string[] {
  return labs.filter(({ isUnsupported }) => isUnsupported).map(({ lab }) => lab.toUpperCase());
}

/** Returns the words to show in place of a missing grade. They omit "yet" if grading again won't help. */
export function noGradeWords(grade: Pick<Grade, "labs">): "no grade" | "no grade yet" {
  return untaken(grade).length > 0 ? "no grade" : "no grade yet";
}

export function exitCodeOf(grades: readonly Grade[]): number {
  const hasFault = grades.some(({ labs }) => labs.some(({ status, isOpen }) => status === "fault" && !isOpen));

  return hasFault ? EXIT.testerError : !grades.every(isGraded) || grades.some(isUnsettled) ? EXIT.unknown : EXIT.pass;
}

/** Returns the name under which a grade's page is filed. No submission's name has a slash. */
export function pageNameOf({ submission, member }: Grade): string {
  return member === undefined ? submission : `${submission}/${studentKey(member)}`;
}
