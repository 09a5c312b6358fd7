/**
 * For `raftlab upload`, reads from a graded folder which Canvas or Moodle assignment it is for, and what each of its
 * students should get.
 */
import { UsageError } from "../base/usage-error";
import { readGradesFile } from "../grade/folder/grades-file";
import { readMemoryFile } from "../grade/folder/memory-file";
import { deadlineAt, originSchema, type Origin } from "../grade/platforms/downloaded/class-file";
import { hasTotal } from "../grade/result";
import { describeUnapplied } from "../grade/students/adjustments/unapplied";
import { gradeFinder, hasLostSubmission } from "../grade/students/published";
import type { StudentRow } from "../grade/students/row";
import { personOf } from "../grade/students/table";
import { deadlineWith, type LateRule } from "../grade/time/deadline";
import { markFor, markForMissingWork } from "./marks";
import type { Result } from "./plan";

export interface GradedClass {
  url: string;
  /** The assignment's maximum at the time of the download. */
  maximum: number;
  /** The lab parts that were graded. */
  labs: string[];
  /** Whether a submission belongs to no known student, and wasn't declared to be nobody's. */
  hasUnmatched: boolean;
  /** By user. */
  results: Map<string, Result>;
}

/** @throws UsageError if the folder has no grades of a download, or has adjustments that aren't applied */
export function readGradedClass(out: string): GradedClass {
  const file = readGradesFile(out);
  const { grades, students: rows = [], provenance } = file;
  const memory = readMemoryFile(out);
  const { data: origin } = originSchema.safeParse(memory?.assignment);
  if (origin === undefined)
    throw new UsageError(
      `The submissions in ${out} didn't come from raftlab download, so there is nowhere to upload to.`,
    );
  const unapplied = describeUnapplied(out, file, memory!);
  if (unapplied !== undefined) throw new UsageError(`Nothing was uploaded. ${unapplied}`);
  const { url, maximum } = origin;
  const late = provenance?.late ?? { percentADay: 0 };
  const grading = { out, maximum, isFinal: late.percentADay > 0, changes: memory?.history?.lastChanges ?? [] };
  const zero = markForMissingWork(grading);
  const hasUnmatched = grades.some(({ students = [], isForNobody }) => students.length === 0 && !isForNobody);
  const gradeOf = gradeFinder(grades);
  const byUser = new Map(rows.map((row) => [personOf(row).canvasId, row]));
  const resultOf = (facts: Origin["students"][number]): Result => {
    const row = byUser.get(facts.user);
    const grade = row && gradeOf(row);
    if (grade && hasTotal(grade))
      return { facts, submission: grade.submission, mark: markFor(grade, facts.isPenalized === true, grading) };
    // A submission without a student may be hers.
    if (row === undefined || hasUnmatched)
      return { facts, isWithheld: facts.version !== "" || (row && awaitsGrade(row)) };
    if (grade !== undefined || awaitsGrade(row)) return { facts, isWithheld: true };
    return { facts, ifMissing: { mark: zero, afterMs: lastMomentOf(row, facts.due, late) } };
  };
  const labs = grades.at(0)?.labs.map(({ lab }) => lab) ?? [];
  return {
    url,
    maximum,
    labs,
    hasUnmatched,
    results: new Map(origin.students.map((each) => [each.user, resultOf(each)])),
  };
}

function awaitsGrade(row: StudentRow): boolean {
  return row.submissions.length > 0 || row.isWaiting || row.isMissing || hasLostSubmission(row);
}

/** Returns until when her work would be on time by the course's own deadline, roster and grace. */
function lastMomentOf({ extension = "" }: StudentRow, due: string | undefined, late: LateRule): number {
  const ownMs = deadlineWith(extension, late.dueMs ?? 0);
  return Math.max(ownMs, deadlineAt(due ?? 0)) + 60_000 * (late.graceMinutes ?? 0);
}
