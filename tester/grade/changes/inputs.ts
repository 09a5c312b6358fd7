/**
 * Explains a student's grade in the list of changes between two gradings. Each input that is unusual or has changed
 * (files, lateness, team, adjustments, test results) gets a short clause, such as "penalty: now 10%".
 *
 * A standing is what one grading gives one student. A grade with `isAbsent` has no submission, only a manual
 * adjustment. A submission is open while the instructor must settle a question about it, and its total is withheld if
 * its late days are unknown.
 */
import type { Adjustment } from "../../score/corrections";
import { isSameAdjustment } from "../students/adjustments/adjustments-file";
import { isOneOfSeveral, isWithheld, noGradeWords, rowProblemsOf, whyOpen, type Grade } from "../result";
import { inQuotes } from "../roster/table/sheet";
import { hasOutdatedTotal } from "../students/adjustments/totals";
import { unknownLatenessOf } from "../students/missing-time";
import { hasLostSubmission } from "../students/published";
import { daysInWords } from "../students/timing";
import { extendDeadline, isSameDeadline } from "../time/deadline";
import type { Standing } from "./standing";
import { describeTestChanges } from "./test-changes";

/** Returns what sets a new grade apart: its lateness, its extension and its adjustments. */
export function describeUnusualInputs(standing: Standing): string[] {
  const { lateness, adjustments = [] } = standing.grade ?? {};
  const extension = describeExtension(standing);
  return [
    ...(lateness === undefined || isWithheld(standing.grade!)
      ? []
      : [lateness.days ? daysInWords(lateness.days) : "flagged as late"]),
    ...(extension === undefined ? [] : [extension]),
    ...adjustments.map((each) => `adjustment: ${describeAdjustment(each)}`),
  ];
}

/** A platform may list the class's deadline as a student's own, which is no extension. */
function describeExtension({ extension, late }: Standing): string | undefined {
  if (late?.dueMs === undefined) return undefined;
  const endMs = extendDeadline(extension, late.dueMs);
  if (isSameDeadline(endMs, late.dueMs)) return undefined;
  const isEarlier = endMs < late.dueMs;
  const time = extension.replace(/^(.{10})T(.{5}).*/, isEarlier ? "$1 $2" : "until $1 $2");
  return `${isEarlier ? "deadline" : "extension"}: ${time}`;
}

export function describeAdjustment({ kind, points, written, lab, reason }: Adjustment): string {
  const number = written ? `${written.points} of ${written.outOf}` : points;
  const amount = kind === "total" ? `total ${number}` : `${points < 0 ? "" : "+"}${number}`;
  return `${amount}${lab === undefined ? "" : ` in ${lab.toUpperCase()}`}, ${inQuotes(reason)}`;
}

/** Returns why a student has no total. */
export function whyNoTotal({ row, grade, isEnrolled }: Standing): string {
  if (row !== undefined && row.submissions.length > 1) return `${row.submissions.length} submissions`;
  if (row?.isWaiting) return "a submission that may be this student's is open";
  if (grade === undefined && !isEnrolled) return "no longer in the class";
  if (row !== undefined && hasLostSubmission(row) && grade === undefined) return "the graded submission is missing";
  if (grade === undefined) return row?.isMissing ? "no submission, although the platform has one" : "no submission";
  return whyGradeLacksTotal(grade);
}

function whyGradeLacksTotal(grade: Grade): string {
  if (whyOpen(grade) !== undefined) return "the submission is open";
  if (hasOutdatedTotal(grade)) return "the total was given for other work";
  if (rowProblemsOf(grade).length > 0) return "a row in a table can't be used";
  if (isOneOfSeveral(grade)) return "a teammate has several submissions";
  return unknownLatenessOf(grade)?.clause ?? `the tests give ${noGradeWords(grade)}`;
}

export function hasNewFiles(was: Grade | undefined, is: Grade | undefined): boolean {
  return is !== undefined && !is.isAbsent && was?.submissionHash !== is.submissionHash;
}

/**
 * Returns a clause for each input of the student's grade that differs between two gradings.
 *
 * @param testsMax how many tests to name in each lab part, if the files are the same
 */
export function describeChangedInputs(was: Standing | undefined, is: Standing, testsMax: number): string[] {
  const old = was?.grade;
  const now = is.grade;
  if (now === undefined)
    return [whyNoTotal(is), ...(old?.isAbsent ? describeAdjustmentChanges(old.adjustments, []) : [])];
  const noTotalReason = is.points === undefined ? [whyNoTotal(is)] : [];
  if (old === undefined)
    return [
      ...(now.isAbsent ? [] : [`submission: ${inQuotes(now.submission)}`]),
      ...describeUnusualInputs(is),
      ...noTotalReason,
    ];
  // Changed tests are named only if the files are the same and there is a total. New files explain new results by
  // themselves.
  const tests =
    hasNewFiles(old, now) || now.isAbsent || noTotalReason.length > 0 ? [] : describeTestChanges(old, now, testsMax);
  return [
    ...describeFileChanges(old, now),
    ...describeLatenessChanges(was!, is),
    ...(old.submission === now.submission ? describeTeamChanges(old, now) : []),
    ...(rowProblemsOf(now).length > 0 ? [] : describeAdjustmentChanges(withoutLapsed(old, now), now.adjustments)),
    ...(noTotalReason.length > 0 ? noTotalReason : describeLiftedHold(old)),
    ...(tests.length > 0 ? [`tests: ${tests.join(" ").replace(/\.$/, "")}`] : []),
  ];
}

/** A 0 for missing work that new files have replaced wasn't removed by anybody. */
function withoutLapsed({ adjustments = [] }: Grade, { lapsedAdjustments = [] }: Grade): Adjustment[] {
  return subtractAdjustments(adjustments, lapsedAdjustments);
}

function describeLiftedHold(old: Grade): string[] {
  if (isWithheld(old)) return ["no longer withheld"];
  return whyOpen(old) !== undefined || isOneOfSeveral(old) ? ["no longer open"] : [];
}

function describeFileChanges(old: Grade, now: Grade): string[] {
  const name = inQuotes(now.submission);
  if (now.isAbsent) return old.isAbsent ? [] : ["no submission, but an adjustment"];
  if (old.submission === now.submission) return hasNewFiles(old, now) ? ["new files"] : [];
  return [hasNewFiles(old, now) ? `new files in ${name}` : `submission: now ${name}`];
}

export function describeTeamChanges(old: Grade, now: Grade): string[] {
  const [before, after] = [old, now].map(({ students }) => students?.length);
  if (before === undefined || after === undefined || before === after) return [];
  return [after === 1 ? "team: now alone" : `team: now ${after} students`];
}

function describeLatenessChanges(was: Standing, is: Standing): string[] {
  const [old, now] = [was, is].map(({ grade }) => ({ percent: 0, ...grade!.lateness }));
  if (old.days === now.days) return old.percent === now.percent ? [] : [`penalty: now ${now.percent}%`];
  const inputs = changedLatenessInputs(was, is);
  const isUnknown = inputs.includes("time") && is.grade!.times === undefined;
  return [`${inputs.join(" and ")}: now ${isUnknown ? "unknown" : daysInWords(now.days)}`];
}

/** Returns the inputs that can have changed the late days. */
function changedLatenessInputs(was: Standing, is: Standing): string[] {
  const [old, now] = [was, is].map(({ grade, late }) => ({
    ...late,
    timeMs: Date.parse(grade!.times?.submitted ?? ""),
  }));
  // `timeMs` is NaN if no time is stored, which Object.is treats as equal to itself. A time is stored only if there is
  // a deadline, so compare times only if both gradings have one.
  const hasNewTime = !Object.is(old.timeMs, now.timeMs) && old.dueMs !== undefined && now.dueMs !== undefined;
  const hasNewDeadline = old.dueMs !== now.dueMs || old.graceMinutes !== now.graceMinutes;
  // The late days have changed, so if the time and the deadline are the same, the extension must be the cause.
  const [before, after] = [was, is].map(({ extension, late: { dueMs = 0 } = {} }) => extendDeadline(extension, dueMs));
  const hasMoved = before !== after && after - before !== (now.dueMs ?? 0) - (old.dueMs ?? 0);
  const hasNewExtension = (hasMoved && was.extension !== is.extension) || (!hasNewTime && !hasNewDeadline);
  return [hasNewTime && "time", hasNewExtension && "extension", hasNewDeadline && "deadline"].filter(
    (each) => each !== false,
  );
}

function describeAdjustmentChanges(old: readonly Adjustment[] = [], now: readonly Adjustment[] = []): string[] {
  return [
    ...subtractAdjustments(now, old).map((each) => `adjustment: ${describeAdjustment(each)}`),
    ...subtractAdjustments(old, now).map((each) => `adjustment removed: ${describeAdjustment(each)}`),
  ];
}

/** Returns the adjustments that occur more often in `one` than in `other`. */
function subtractAdjustments(one: readonly Adjustment[], other: readonly Adjustment[]): Adjustment[] {
  const countIn = (all: readonly Adjustment[], adjustment: Adjustment): number =>
    all.filter((each) => isSameAdjustment(each, adjustment)).length;
  return one.filter((each, i) => countIn(one.slice(0, i + 1), each) > countIn(other, each));
}
