/** Finds the totals that differ between two gradings, and explains why. */
import { isHandGraded } from "./hand-graded";
import { studentKey } from "./student";
import { fullLabelOf, fullLabelsOf } from "./roster/match/match";
import { counted } from "../base/text/counted";
import {
  hasTotal,
  isOneOfSeveral,
  isUnsettled,
  openDoubtsOf,
  whyOpen,
  type Grade,
  type GradesFile,
  type LabGrade,
  type TestGrade,
} from "./result";
import { sheetOf, deductionsInWords, deductionsOf } from "./sheet";
import { adjustmentInWords, latenessInWords } from "../score/corrections";
import { LAB_POINTS } from "../score/rules";
import type { Deduction } from "../score/part-score";
import { groupBy, indexBy } from "../base/group-by";
import { areSame } from "./folder/adjustments-file";

/** A total that changed. `undefined` means no grade. */
export interface ChangedTotal {
  submission: string;
  /** The names of the students who have this change, if a roster gives any. */
  students?: string | undefined;
  before: number | undefined;
  after: number | undefined;
  because: string[];
}

/**
 * Returns the changed totals in the order of `after`, followed by the submissions that were removed.
 *
 * @param testsMax how many tests to name in each lab part
 */
export function compare(before: readonly Grade[], after: readonly Grade[], testsMax = Infinity): ChangedTotal[] {
  const changed = pairGrades(before, after).filter(({ was, is }) => !haveSameTotal(was, is));
  const owners = new Set(after.flatMap(({ students = [] }) => students.map(studentKey)));
  return changed.map(({ submission, was, is }) => ({
    submission,
    students: fullLabelsOf((is ?? was)!.students ?? []) || undefined,
    before: totalOf(was),
    after: totalOf(is),
    because:
      !is && was?.isAbsent && owners.has(keysOf(was))
        ? ["The student now has a submission."]
        : reasonsOf(was, is, testsMax),
  }));
}

/** Returns the grades that are new, or have other students, other files, other adjustments or another total. */
export function changedGrades(before: readonly Grade[], after: readonly Grade[]): Grade[] {
  const isSame = (was: Grade, is: Grade): boolean =>
    haveSameTotal(was, is) &&
    was.submissionHash === is.submissionHash &&
    areSame(was.adjustments, is.adjustments) &&
    keysOf(was) === keysOf(is);
  return pairGrades(before, after).flatMap(({ was, is }) => (is && !(was && isSame(was, is)) ? is : []));
}

/** The maximum counts too, because a gradebook gets the share of it. */
function haveSameTotal(was: Grade | undefined, is: Grade | undefined): boolean {
  return totalOf(was) === totalOf(is) && (!totalOf(is) || sheetOf(was!).points === sheetOf(is!).points);
}

/** Returns a line for each student whose total has changed in a way that no submission's change shows. */
export function reassignments(before: GradesFile, after: GradesFile): string[] {
  const students = [...before.grades, ...after.grades].flatMap((grade) => grade.students ?? []);
  const [old, now] = [before, after].map(({ grades }) => gradesByStudent(grades));
  const pairs = indexBy(pairGrades(before.grades, after.grades), "submission");
  const haveRosters = before.absent !== undefined && after.absent !== undefined;
  return [...new Map(students.map((each) => [studentKey(each), each]))].flatMap(([key, student]) => {
    const was = old.get(key);
    const is = now.get(key);
    if (haveSameTotal(was, is)) return [];
    const own = (is ?? was)!;
    const pair = pairs.get(own.submission);
    const isListed = pair !== undefined && pair.was === was && pair.is === is;
    // Without a roster, a submission stands for its only author.
    if (isListed || (!haveRosters && own.students!.length === 1)) return [];
    const totals = [was, is].map((each) => totalOf(each) ?? "no grade").join(" → ");
    const [from, to] = [was, is].map((each) => each?.submission ?? "none");
    return `${fullLabelOf(student)}: ${totals}. The submission that counts was ${from}, and is now ${to}.`;
  });
}

/** Returns a function that finds the grades of each of a grade's students. A team's grade appears once per member. */
export function sharedGradesFinder(grades: readonly Grade[]): (grade: Grade) => Grade[] {
  const owners = grades.flatMap((grade) => (grade.students ?? []).map((each) => ({ ...each, grade })));
  const byStudent = groupBy(owners, studentKey);
  return ({ students = [] }) =>
    students.flatMap((each) => byStudent.get(studentKey(each)) ?? []).map(({ grade }) => grade);
}

/** Leaves out the students who have several submissions, because none of those counts. */
function gradesByStudent(grades: readonly Grade[]): Map<string, Grade> {
  const byStudent = new Map<string, Grade>();
  for (const grade of grades)
    for (const student of grade.students ?? [])
      if (student.submissions === undefined) byStudent.set(studentKey(student), grade);
  return byStudent;
}

interface Pair {
  submission: string;
  was?: Grade | undefined;
  is?: Grade;
}

/** Pairs the grades by name, or else by their students, because some platforms give each attempt a new name. */
export function pairGrades(before: readonly Grade[], after: readonly Grade[]): Pair[] {
  const [old, now] = [before, after].map((grades) => indexBy(grades, "submission"));
  const gone = new Set(before.filter(({ submission }) => !now.has(submission)));
  const byStudents = groupBy(gone, keysOf);
  byStudents.delete("");
  const pairs: Pair[] = [];
  for (const is of after) {
    const was = old.get(is.submission) ?? byStudents.get(keysOf(is))?.shift();
    if (was !== undefined) gone.delete(was);
    pairs.push({ submission: is.submission, was, is });
  }
  return [...pairs, ...[...gone].map((was) => ({ submission: was.submission, was }))];
}

function keysOf({ students = [] }: Grade): string {
  return students.map(studentKey).sort().join("\n");
}

function totalOf(grade: Grade | undefined): number | undefined {
  return grade !== undefined && hasTotal(grade) ? sheetOf(grade).earned : undefined;
}

function reasonsOf(before: Grade | undefined, after: Grade | undefined, testsMax: number): string[] {
  if (after?.isAbsent && !before?.isAbsent) return [...after.notes];
  if (before === undefined) return ["The submission is new."];
  if (after === undefined) return [`The ${before.isAbsent ? "adjustment" : "submission"} was removed.`];
  return changesBetween(before, after, testsMax);
}

function changesBetween(before: Grade, after: Grade, testsMax: number): string[] {
  const adjusted = adjustmentChanges(before, after);
  if (whyOpen(after) !== undefined) return ["The submission is now open in the ledger.", ...adjusted];
  if (isOneOfSeveral(after)) return ["The student now has several submissions."];
  if (isUnsettled(after)) return openDoubtsOf(after).map(({ text }) => text);
  if (whyOpen(before) !== undefined || isUnsettled(before)) return ["The submission is now settled.", ...adjusted];
  const isAsLate = (before.lateness?.percent ?? 0) === (after.lateness?.percent ?? 0);
  return [
    ...(before.submission === after.submission ? [] : [`It replaces ${before.submission}.`]),
    ...(before.submissionHash === after.submissionHash ? timeChanges(before, after) : ["Its files have changed."]),
    ...(isAsLate ? [] : [after.lateness ? latenessInWords(after.lateness) : "It no longer counts as late."]),
    ...adjusted,
    ...labChanges(before, after, testsMax),
  ];
}

function timeChanges({ times: was }: Grade, { times: is }: Grade): string[] {
  if (was === undefined || is === undefined || Date.parse(was.submitted) === Date.parse(is.submitted)) return [];
  return [`Its files are the same, but its "submitted" time has changed from ${was.submitted} to ${is.submitted}.`];
}

function labChanges(before: Grade, after: Grade, testsMax: number): string[] {
  const old = indexBy(before.labs, "lab");
  const gone = before.labs.filter(({ lab }) => !after.labs.some((each) => each.lab === lab));
  const weighed = after.labs.flatMap(({ lab }) => {
    const [was, is] = [before, after].map(({ worth }) => worth?.[lab] ?? LAB_POINTS);
    return was === is || !old.has(lab)
      ? []
      : [`Lab ${lab.toUpperCase()} was worth ${was} points and is now worth ${is}.`];
  });
  return [
    ...after.labs.flatMap((lab) => labChange(old.get(lab.lab), lab, testsMax)),
    ...gone.map(({ lab }) => `Lab ${lab.toUpperCase()} is no longer graded.`),
    ...weighed,
  ];
}

function adjustmentChanges(before: Grade, after: Grade): string[] {
  if (areSame(before.adjustments, after.adjustments)) return [];
  const [was, is] = [before, after].map(({ adjustments = [] }) => adjustments.map(adjustmentInWords));
  if (is.length === 0) return ["The adjustment was removed."];
  return [...surplusOf(is, was), ...surplusOf(was, is).map((words) => `This no longer applies: ${words}`)];
}

/** Returns the texts that occur more often in `one` than in `other`. */
function surplusOf(one: readonly string[], other: readonly string[]): string[] {
  const countIn = (all: readonly string[], text: string): number => all.filter((each) => each === text).length;
  return one.filter((text, i) => countIn(one.slice(0, i + 1), text) > countIn(other, text));
}

function labChange(before: LabGrade | undefined, after: LabGrade, testsMax: number): string[] {
  const { lab } = after;
  if (before === undefined) return [`Lab ${lab.toUpperCase()} wasn't graded before.`];
  if (isHandGraded(after) && !isHandGraded(before)) return [`Lab ${lab.toUpperCase()} is now graded by hand.`];
  if (before.status !== after.status)
    return [`Lab ${lab.toUpperCase()} was ${wordOf(before)} and is now ${wordOf(after)}.`];
  const now = new Set(after.tests.map(({ scenario }) => scenario));
  const gone = before.tests.filter(({ scenario, earned }) => !now.has(scenario) && earned > 0);
  const tests = [
    ...testChanges(before, after),
    ...gone.map(({ scenario, earned }) => `${lab}/${scenario} was removed. It had earned ${earned} points.`),
  ];
  const rest = tests.length > testsMax ? [`${counted(tests.length - testsMax, "more test")} changed.`] : [];
  const maximum = `Lab ${lab.toUpperCase()} now has ${after.points} points instead of ${before.points}.`;
  const isOnlyMaximum = tests.length === 0 && before.points !== after.points;
  return [
    ...deductionChanges(before, after),
    ...tests.slice(0, testsMax),
    ...rest,
    ...(isOnlyMaximum ? [maximum] : []),
  ];
}

function deductionChanges(before: LabGrade, after: LabGrade): string[] {
  const [was, is] = [before, after].map(deductionsOf);
  const isIn = (all: readonly Deduction[], { name, points }: Deduction): boolean =>
    all.some((each) => each.name === name && each.points === points);
  const gone = was.filter(({ name }) => is.every((each) => each.name !== name));
  return [
    ...deductionsInWords({ ...after, deductions: is.filter((each) => !isIn(was, each)) }),
    ...gone.map(({ name }) => `Lab ${after.lab.toUpperCase()} no longer has the deduction "${name}".`),
  ];
}

function wordOf({ status, because }: LabGrade): string {
  const word = { graded: "graded", rejected: "rejected", "not-run": "not run", fault: "ungraded" }[status];
  return because === undefined ? word : `${word} (${because.replace(/\.$/, "")})`;
}

/** Tests whose losses changed most come first, because points that move between passing tests explain nothing. */
function testChanges(before: LabGrade, after: LabGrade): string[] {
  const old = indexBy(before.tests, "scenario");
  const lossOf = (test?: TestGrade): number => (test === undefined ? 0 : test.points - test.earned);
  const weightOf = (test: TestGrade): number => Math.abs(lossOf(test) - lossOf(old.get(test.scenario)));
  const hasChanged = (test: TestGrade, was?: TestGrade): boolean =>
    was?.earned !== test.earned || was.verdict !== test.verdict || was.points !== test.points;
  return after.tests
    .filter((test) => hasChanged(test, old.get(test.scenario)))
    .sort((a, b) => weightOf(b) - weightOf(a))
    .map((test) => testChange(after.lab, old.get(test.scenario), test));
}

function testChange(lab: string, before: TestGrade | undefined, after: TestGrade): string {
  const name = `${lab}/${after.scenario}`;
  if (before === undefined) return `${name} is a new test: ${after.verdict}.`;
  const token = after.failure ?? before.failure;
  const shown = token === undefined ? "" : ` (${token.token})`;
  const worth =
    before.points === after.points ? "" : ` It was worth ${before.points} points and is now worth ${after.points}.`;
  const isWarned = after.warnings?.some(({ law }) => law !== undefined && law === before.failure?.violation.law);
  const verdict = after.verdict === "pass" && isWarned ? "only a warning" : after.verdict;
  if (before.earned === after.earned && before.verdict !== after.verdict)
    return `${name} changed from ${before.verdict} to ${verdict}${shown}, but earns the same points.${worth}`;
  return `${name} changed from ${before.verdict} with ${before.earned} points to ${verdict} with ${after.earned}${shown}.${worth}`;
}
