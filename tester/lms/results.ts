/**
 * For `raftlab upload`, reads from a graded folder which Canvas or Moodle assignment it is for, and what each of its
 * students should get.
 */
import { studentKey } from "../grade/student";
import { UsageError } from "../base/usage-error";
import { readGradesFile } from "../grade/folder/grades-file";
import { readMemoryFile } from "../grade/folder/memory-file";
import { originSchema, type Origin } from "../grade/platforms/downloaded/class-file";
import { hasTotal } from "../grade/result";
import { describeUnapplied } from "../grade/students/adjustments/unapplied";
import { gradeFinder, hasLostSubmission } from "../grade/students/published";
import type { StudentRow } from "../grade/students/row";
import { personOf } from "../grade/students/table";
import { extendDeadline } from "../grade/time/deadline";
import { markFor } from "./marks";
import { recognizeAddress } from "./open-service";
import type { Result } from "./plan";
import { findAdjustmentsFile } from "../grade/students/adjustments/folder-adjustments";
import { noListener } from "../grade/listener";

export interface GradedClass {
  url: string;
  /** The assignment's maximum at the time of the download. */
  maximum: number;
  /** The lab parts that were graded. */
  labs: string[];
  /** Whether a submission belongs to no known student, and wasn't declared to be nobody's. */
  hasUnmatched: boolean;
  adjustmentsFile: string | undefined;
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
      `The submissions in ${out} weren't downloaded from Canvas or Moodle, so there is nowhere to upload to.`,
    );
  const unapplied = describeUnapplied(out, file, memory!);
  if (unapplied !== undefined) throw new UsageError(`Nothing was uploaded. ${unapplied}`);
  const { url, maximum } = origin;
  const late = provenance?.late ?? { percentADay: 0 };
  const { takesBonus } = recognizeAddress(url).platform;
  const changes = memory?.history?.lastChanges ?? [];
  const grading = { out, maximum, takesBonus, isFinal: late.percentADay > 0, changes };
  const hasUnmatched = grades.some(({ students = [], isForNobody }) => students.length === 0 && !isForNobody);
  const gradeOf = gradeFinder(grades);
  const byUser = new Map(rows.map((row) => [personOf(row).canvasId, row]));
  const resultOf = (facts: Origin["students"][number]): Result => {
    const row = byUser.get(facts.user);
    const grade = row && gradeOf(row);
    const known = { facts, handle: row && studentKey(personOf(row)) };
    if (grade && hasTotal(grade)) {
      return { ...known, submission: grade.submission, mark: markFor(grade, facts.isPenalized === true, grading) };
    }
    // A submission without a student may be hers.
    const isUnaccounted = (row === undefined || hasUnmatched) && facts.version !== "";
    const isWithheld = isUnaccounted || grade !== undefined || (row && awaitsGrade(row));
    return { ...known, isWithheld, dueMs: late.dueMs && extendDeadline(row?.extension ?? "", late.dueMs) };
  };
  const labs = grades.at(0)?.labs.map(({ lab }) => lab) ?? [];
  return {
    url,
    maximum,
    labs,
    hasUnmatched,
    adjustmentsFile: findAdjustmentsFile(out, memory!.choices, noListener),
    results: new Map(origin.students.map((each) => [each.user, resultOf(each)])),
  };
}

function awaitsGrade(row: StudentRow): boolean {
  return row.submissions.length > 0 || row.isWaiting || row.isMissing || hasLostSubmission(row);
}
