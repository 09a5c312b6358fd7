/**
 * Keeps track of the grade and the gradebook points that each student has been given (published), and notices when a
 * later command would take them away by accident.
 *
 * A renamed folder or a changed team may be an accident, so only a `--match` takes a submission's grade from a student.
 */
import { indexBy } from "../../base/index-by";
import { hasSetTotal } from "../hand-graded";
import { hasTotal, rowProblemsOf, submissionsOfOtherShards, type Grade, type GradesFile } from "../result";
import type { Unclaimed } from "./match/unclaimed";
import { shellWord } from "./match/match";
import { inQuotes } from "../roster/table/sheet";
import { NO_SUBMISSION_PREFIX } from "../student";
import { makeEnrollmentCheck, labelOfRow, personOf, rowsBySubmission } from "./table";
import { ownGradeOf } from "./own-grade";
import type { Published, StudentRow } from "./row";

export const UNPUBLISHED: Published = { cells: {}, points: [] };

/** Returns a function that finds the grade of a student's only submission, or the one that an adjustment gave her. */
export function gradeFinder(grades: readonly Grade[]): (row: StudentRow) => Grade | undefined {
  const byName = indexBy(grades, "submission");
  return ({ key, submissions, isWaiting }) => {
    const grade = byName.get(submissions.at(0)?.name ?? NO_SUBMISSION_PREFIX + key);
    return submissions.length > 1 || isWaiting ? undefined : grade && ownGradeOf(grade, key);
  };
}

export interface Decisions {
  /** All submissions of the class. */
  names: ReadonlySet<string>;
  /** Whether the instructor has just said whose this submission is. */
  isDecided: (submission: string) => boolean;
  /** Returns the student or the team that a match would name to confirm this submission's owners. */
  wordFor: (submission: string) => string;
}

/** Whether the student had a published grade, but has no submission any more. */
export function hasLostSubmission({ published, submissions }: StudentRow): boolean {
  return published?.submission !== undefined && !published.isWithdrawn && submissions.length === 0;
}

/**
 * Handles the students who have lost their graded submission. If the instructor has given it to someone else, or to
 * nobody, the student's points are withdrawn. If it was lost in any other way and she is still in the class, she has no
 * grade until the instructor settles that.
 */
export function withLossesSettled(
  rows: readonly StudentRow[],
  decisions: Decisions,
): { students: StudentRow[]; lost: Unclaimed["students"] } {
  const owners = rowsBySubmission(rows);
  const isEnrolled = makeEnrollmentCheck(rows);
  const students = rows.map((row) =>
    hasLostSubmission(row) && decisions.isDecided(row.published!.submission!) ? withPointsWithdrawn(row) : row,
  );
  const lost = students.filter((row) => hasLostSubmission(row) && isEnrolled(row));
  return {
    students,
    lost: new Map(lost.map((row) => [row.key, { open: describeLoss(row, owners, decisions), mayOwn: [] }])),
  };
}

function describeLoss(
  row: StudentRow,
  owners: ReadonlyMap<string, StudentRow[]>,
  { names, wordFor }: Decisions,
): string {
  const submission = row.published!.submission!;
  const others = owners.get(submission)?.map(labelOfRow).join(" and ") ?? "nobody";
  const fate = names.has(submission)
    ? `now belongs to ${others}. Correct the team or the login`
    : "is gone. Put it back or download it again";
  const match = shellWord(`${submission}=${owners.has(submission) ? wordFor(submission) : ""}`);
  return `${labelOfRow(row)} has no grade, because ${inQuotes(submission)} ${fate}, or withdraw the old grade with --match ${match}`;
}

function withPointsWithdrawn(row: StudentRow): StudentRow {
  const published = row.published!;
  const points = published.points.map(({ value }) => ({ value, state: "withdrawn" as const }));
  return { ...row, published: { ...published, isWithdrawn: true, points } };
}

/** Whether a grade exists only because of an adjustment. */
export function isByHand({ isAbsent, labs }: Grade): boolean {
  return isAbsent === true || labs.some((lab) => lab.isByHand);
}

/**
 * Returns the table of students, updated with what this grading publishes. A student with a total gets her submission
 * recorded. For a student without one, points that were entered by hand are withdrawn if their adjustment is gone.
 * Nothing is withdrawn while her grade is only on hold, or if another shard may have it.
 *
 * @param before the folder's last grades
 */
export function withGradesPublished(file: GradesFile, before: readonly Grade[] = []): StudentRow[] {
  const gradeOf = gradeFinder(file.grades);
  const earlierOf = gradeFinder(before);
  const isEnrolled = makeEnrollmentCheck(file.students ?? []);
  const isWholeClass = submissionsOfOtherShards(file).length === 0;
  const isOnHold = (row: StudentRow, grade: Grade | undefined): boolean =>
    grade === undefined ? hasLostSubmission(row) && isEnrolled(row) : rowProblemsOf(grade).length > 0;
  return (file.students ?? []).map((row) => {
    const grade = gradeOf(row);
    const { cells, points, team: formerTeam } = row.published ?? UNPUBLISHED;
    if (grade !== undefined && hasTotal(grade)) {
      const team = isEnrolled(row) ? personOf(row).team || undefined : formerTeam;
      const entry = entryOf(grade, file);
      return grade.isAbsent ? row : { ...row, published: { submission: grade.submission, entry, team, cells, points } };
    }
    if (isInOtherShard(row, grade)) return withCurrentAttempt(row);
    if (isOnHold(row, grade)) return row;
    // Another shard may have the student's adjustment.
    const isKnown = grade !== undefined || isWholeClass || earlierOf(row) !== undefined;
    return isKnown && row.submissions.length < 2 && !(grade && hasSetTotal(grade)) ? withoutHandGrade(row) : row;
  });
}

function entryOf({ submission, submitters }: Grade, { ledger = [] }: GradesFile): string | undefined {
  return submitters && ledger.findLast((row) => row.submission === submission && row.state === "graded")?.entry;
}

/**
 * Whether another shard grades the student's submission.
 *
 * @param grade what {@link gradeFinder} finds for the student
 */
export function isInOtherShard({ submissions, isWaiting }: StudentRow, grade: Grade | undefined): boolean {
  return grade === undefined && submissions.length === 1 && !isWaiting;
}

/** A new attempt takes the place of the published one, even if another shard grades it. */
function withCurrentAttempt(row: StudentRow): StudentRow {
  const { published, submissions } = row;
  if (published?.submission === undefined || published.isWithdrawn) return row;
  return { ...row, published: { ...published, submission: submissions[0].name } };
}

function withoutHandGrade(row: StudentRow): StudentRow {
  const { published } = row;
  if (published === undefined) return row;
  const points = published.points.map((each) =>
    each.state === "by hand" ? { ...each, state: "withdrawn" as const } : each,
  );
  return { ...row, published: { ...published, points } };
}

/** Returns the points of both lists, in order. For a value that both have, the first list's state counts. */
export function mergePublishedPoints(first: Published["points"], second: Published["points"]): Published["points"] {
  return [...indexBy([...second, ...first], "value").values()].sort((a, b) => a.value - b.value);
}
