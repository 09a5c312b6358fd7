/** Finds the totals that differ between two gradings, and explains why. */
import { isHandGraded } from "./hand-graded";
import { studentKey } from "./student";
import { hasTotal, isUnsettled, whyOpen, type Grade, type LabGrade, type TestGrade } from "./result";
import { sheetOf, deductionsInWords, deductionsOf } from "./sheet";
import { adjustmentInWords, latenessInWords } from "../score/corrections";
import { LAB_POINTS } from "../score/rules";
import type { Deduction } from "../score/part-score";
import { indexBy } from "../base/group-by";
import { areSame } from "./folder/adjustments-file";

/** A total that changed. `undefined` means no grade. */
export interface ChangedTotal {
  submission: string;
  before: number | undefined;
  after: number | undefined;
  because: string[];
}

/** Returns the changed totals in the order of `after`, followed by the submissions that were removed. */
export function compare(before: readonly Grade[], after: readonly Grade[]): ChangedTotal[] {
  return pairGrades(before, after).flatMap(({ submission, was, is }) =>
    totalOf(was) === totalOf(is)
      ? []
      : [{ submission, before: totalOf(was), after: totalOf(is), because: reasonsOf(was, is) }],
  );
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
  const pairs: Pair[] = [];
  for (const is of after) {
    const was = old.get(is.submission) ?? [...gone].find((each) => haveSameStudents(each, is));
    if (was !== undefined) gone.delete(was);
    pairs.push({ submission: is.submission, was, is });
  }
  return [...pairs, ...[...gone].map((was) => ({ submission: was.submission, was }))];
}

function haveSameStudents(one: Grade, other: Grade): boolean {
  const [first, second] = [one, other].map(({ students = [] }) => students.map(studentKey).sort().join("\n"));
  return first !== "" && first === second;
}

function totalOf(grade: Grade | undefined): number | undefined {
  return grade !== undefined && hasTotal(grade) ? sheetOf(grade).earned : undefined;
}

function reasonsOf(before: Grade | undefined, after: Grade | undefined): string[] {
  if (before === undefined) return ["The submission is new."];
  if (after === undefined) return ["The submission was removed."];
  if (whyOpen(after) !== undefined) return ["The submission is now open in the ledger."];
  if (isUnsettled(after)) return ["The student now has several submissions."];
  if (whyOpen(before) !== undefined || isUnsettled(before)) return ["The submission is now settled."];
  const [was, is] = [before, after].map(({ lateness }) => lateness && latenessInWords(lateness));
  return [
    ...(before.submission === after.submission ? [] : [`It replaces ${before.submission}.`]),
    ...labChanges(before, after),
    ...(before.submissionHash === after.submissionHash ? [] : ["Its files have changed."]),
    ...(was === is ? [] : [is ?? "It no longer counts as late."]),
    ...adjustmentChanges(before, after),
    // A summary quotes only the first reason, so those that move no points come last.
    ...changesWithoutPoints(before, after),
  ];
}

function changesWithoutPoints(before: Grade, after: Grade): string[] {
  return after.labs.flatMap((is) => {
    const was = before.labs.find(({ lab, status }) => lab === is.lab && status === is.status);
    return was === undefined ? [] : testChanges(was, is, (old, test) => !movesPoints(old, test));
  });
}

function labChanges(before: Grade, after: Grade): string[] {
  const old = indexBy(before.labs, "lab");
  const gone = before.labs.filter(({ lab }) => !after.labs.some((each) => each.lab === lab));
  const weighed = after.labs.flatMap(({ lab }) => {
    const [was, is] = [before, after].map(({ worth }) => worth?.[lab] ?? LAB_POINTS);
    return was === is || !old.has(lab)
      ? []
      : [`Lab ${lab.toUpperCase()} was worth ${was} points and is now worth ${is}.`];
  });
  return [
    ...after.labs.flatMap((lab) => labChange(old.get(lab.lab), lab)),
    ...gone.map(({ lab }) => `Lab ${lab.toUpperCase()} is no longer graded.`),
    ...weighed,
  ];
}

function adjustmentChanges(before: Grade, after: Grade): string[] {
  if (areSame(before.adjustments, after.adjustments)) return [];
  const is = (after.adjustments ?? []).map(adjustmentInWords);
  return is.length === 0 ? ["The adjustment was removed."] : is;
}

function labChange(before: LabGrade | undefined, after: LabGrade): string[] {
  const { lab } = after;
  if (before === undefined) return [`Lab ${lab.toUpperCase()} wasn't graded before.`];
  if (isHandGraded(after) && !isHandGraded(before)) return [`Lab ${lab.toUpperCase()} is now graded by hand.`];
  if (before.status !== after.status)
    return [`Lab ${lab.toUpperCase()} was ${wordOf(before)} and is now ${wordOf(after)}.`];
  const now = new Set(after.tests.map(({ scenario }) => scenario));
  const gone = before.tests.filter(({ scenario, earned }) => !now.has(scenario) && earned > 0);
  return [
    ...testChanges(before, after, movesPoints),
    ...gone.map(({ scenario, earned }) => `${lab}/${scenario} was removed. It had earned ${earned} points.`),
    ...deductionChanges(before, after),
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

function movesPoints(before: TestGrade | undefined, after: TestGrade): boolean {
  return (before?.earned ?? 0) !== after.earned;
}

function testChanges(before: LabGrade, after: LabGrade, isWanted: typeof movesPoints): string[] {
  return after.tests.flatMap((test) => {
    const old = before.tests.find(({ scenario }) => scenario === test.scenario);
    return isWanted(old, test) ? (testChange(after.lab, old, test) ?? []) : [];
  });
}

function testChange(lab: string, before: TestGrade | undefined, after: TestGrade): string | undefined {
  const name = `${lab}/${after.scenario}`;
  if (before === undefined) return `${name} is a new test: ${after.verdict}.`;
  if (before.earned === after.earned && before.verdict === after.verdict) return undefined;
  const token = after.failure ?? before.failure;
  const shown = token === undefined ? "" : ` (${token.token})`;
  const worth =
    before.points === after.points ? "" : ` It was worth ${before.points} points and is now worth ${after.points}.`;
  return `${name} changed from ${before.verdict} with ${before.earned} points to ${after.verdict} with ${after.earned}${shown}.${worth}`;
}
