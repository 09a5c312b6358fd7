/** Finds the adjustments and the submission times that have outlived the files that they were entered for. */
import { sha256 } from "../../base/platform/sha256";
import { decisionOf, type Adjustment } from "../../score/corrections";
import { groupBy } from "../../base/group-by";
import { studentKey } from "../student";
import { pairGrades } from "../comparison";
import { isHandGraded } from "../hand-graded";
import { type Listener, tellList } from "../listener";
import { hasTotal, whyOpen, type Grade, type GradesFile } from "../result";
import { quotedList } from "../roster/table/table";
import { sheetOf } from "../sheet";
import { partsOf } from "./one-assignment";
import { hasOldTime } from "./stale-files";

type Graded = Pick<GradesFile, "grades" | "ledger" | "absent">;

/** Identifies a submission's files. The hash of an open one may miss its newest upload, so its entries count too. */
function filesOf({ submission, submissionHash, labs, isAbsent }: Grade, { ledger = [] }: Graded): string {
  if (isAbsent || !labs.some((lab) => lab.isOpen || lab.isUnsupported || isHandGraded(lab))) return submissionHash;
  return sha256([submissionHash, ...ledger.filter((row) => row.submission === submission).map(({ entry }) => entry)]);
}

function studentKeysOf({ students }: Grade): string[] | undefined {
  return students?.map(studentKey).sort();
}

/** Returns the grades with their files, students and parts in every adjustment, so that it can leave its grade. */
export function withOrigins(file: Graded): Grade[] {
  return file.grades.map((grade) => ({
    ...grade,
    adjustments: grade.adjustments?.map((each) => ({
      ...each,
      madeFor: each.madeFor ?? filesOf(grade, file),
      madeForStudents: each.madeForStudents ?? studentKeysOf(grade),
      madeForParts: each.madeForParts ?? partsOf(grade.labs),
    })),
  }));
}

/** Returns a function that finds the adjustments that any of some students, or a submission, had in a grading. */
function originFinder(file: Graded): (keys: readonly string[], submission?: string) => Adjustment[] {
  const grades = withOrigins(file);
  const byName = groupBy(grades, ({ submission }) => submission);
  const owners = grades.flatMap(({ students = [], adjustments }) => students.map((each) => ({ ...each, adjustments })));
  const byStudent = groupBy([...owners, ...(file.absent ?? [])], studentKey);
  return (keys, submission = "") =>
    [...(byName.get(submission) ?? []), ...keys.flatMap((key) => byStudent.get(key) ?? [])].flatMap(
      ({ adjustments = [] }) => adjustments,
    );
}

/**
 * Marks exactly the adjustments that first met other files, students or parts.
 *
 * @param earlier the gradings that may have had these adjustments; the first that had one decides
 */
export function markOutdated(file: GradesFile, earlier: readonly (Graded | undefined)[]): GradesFile {
  const finders = earlier.filter((each) => each !== undefined).map(originFinder);
  const grades = file.grades.map((grade) => {
    if (grade.adjustments === undefined) return grade;
    const keys = studentKeysOf(grade) ?? [];
    const known = finders.map((find) => find(keys, grade.submission));
    return { ...grade, adjustments: grade.adjustments.map((each) => marked(each, known, filesOf(grade, file), grade)) };
  });
  const absent = file.absent?.map((student) => {
    const adjustments = finders.map((find) => find([studentKey(student)])).find(({ length }) => length > 0);
    return student.open === undefined ? student : { ...student, adjustments };
  });
  return { ...file, grades, absent };
}

function marked(adjustment: Adjustment, known: readonly Adjustment[][], files: string, grade: Grade): Adjustment {
  const keys = studentKeysOf(grade) ?? [];
  const isTheirs = ({ madeForStudents }: Adjustment): boolean => (madeForStudents ?? keys).join() === keys.join();
  const isSame = (old: Adjustment): boolean => decisionOf(old) === decisionOf(adjustment);
  const same = known.find((all) => all.some(isSame))?.filter(isSame) ?? [adjustment];
  const origin = same.find(isTheirs) ?? same[0];
  return {
    ...adjustment,
    madeFor: origin.madeFor === files ? undefined : origin.madeFor,
    madeForStudents: isTheirs(origin) ? undefined : origin.madeForStudents,
    madeForParts: origin.madeForParts?.join() === partsOf(grade.labs).join() ? undefined : origin.madeForParts,
  };
}

export function hasOutdatedAdjustment(grade: Grade): boolean {
  return hasTotal(grade) && (grade.adjustments ?? []).some(({ madeFor }) => madeFor !== undefined);
}

function isUnsettled(grade: Grade): boolean {
  const totals = (grade.adjustments ?? []).filter(({ kind }) => kind === "total");
  return whyOpen(grade) !== undefined && totals.some(({ madeFor }) => madeFor !== undefined);
}

/** An adjustment may have been meant to waive or replace the old penalty. */
function outlivesPenalty(was: Grade, is: Grade): boolean {
  const old = (was.adjustments ?? []).filter(({ points }) => points !== 0).map(decisionOf);
  const isKept = (is.adjustments ?? []).some((each) => old.includes(decisionOf(each)));
  return isKept && (was.lateness?.percent ?? 0) !== (is.lateness?.percent ?? 0);
}

export const OUTDATED_ADVICE = "Remove each one, or confirm it with a new reason in adjustments.csv.";

/**
 * Reports the outdated adjustments, and the submissions whose files have changed since `before` while their time
 * hasn't.
 */
export function tellOutdated(grades: readonly Grade[], before: Graded | undefined, listener: Listener): void {
  const pairs = pairGrades(before?.grades ?? [], grades);
  tellList(
    listener.result,
    "The late penalty of these submissions has changed, so check if their adjustments still fit",
    quotedList(
      pairs.filter(({ was, is }) => was && is && outlivesPenalty(was, is)).map(({ submission }) => submission),
    ),
  );
  const untimely = pairs.filter(
    ({ was, is }) => was && is && was.submissionHash !== is.submissionHash && hasOldTime(is),
  );
  const names = quotedList(untimely.map(({ submission }) => submission));
  tellList(
    listener.result,
    'These submissions have new files but their old "submitted" time, so check if they are late',
    names,
  );
  for (const { submission } of grades.filter(isUnsettled))
    listener.result(
      `The total of ${submission} was set for earlier files, so it doesn't settle the new ones. To confirm it, give it a new reason in adjustments.csv.`,
    );
  const outdated = grades.filter(hasOutdatedAdjustment);
  if (outdated.length === 0) return;
  listener.result("These adjustments were made for earlier files, and still count:");
  for (const grade of outdated) {
    const { earned, points } = sheetOf(grade);
    const plain = sheetOf({ ...grade, adjustments: [] }).earned;
    listener.result(`  ${grade.submission} has ${earned} of ${points} points, or ${plain} without adjustments.`);
  }
  listener.result(OUTDATED_ADVICE);
}
