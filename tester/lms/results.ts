/**
 * For `raftlab upload`, reads from a graded folder which Canvas or Moodle assignment it is for, and what each of its
 * students should get.
 */
import { UsageError } from "../base/usage-error";
import { readGradesFile } from "../grade/folder/grades-file";
import { readMemoryFile } from "../grade/folder/memory-file";
import { standalonePage } from "../grade/pages/standalone-page";
import { originSchema } from "../grade/platforms/downloaded/class-file";
import { hasTotal, type Grade } from "../grade/result";
import { scalePoints, sheetLines, sheetOf } from "../grade/sheet";
import { pageNameOf } from "../grade/students/own-grade";
import { gradeFinder, hasLostSubmission } from "../grade/students/published";
import type { StudentRow } from "../grade/students/row";
import { personOf } from "../grade/students/table";
import { pageName } from "./page-name";
import type { Result } from "./plan";
import type { Mark } from "./service";

export interface GradedClass {
  url: string;
  /** The lab parts that were graded. */
  labs: string[];
  /** Whether the grading had a late penalty. */
  chargesLateness: boolean;
  /** Returns the results by user, with points out of `maximum`. */
  resultsFor(maximum: number): Map<string, Result>;
}

/** @throws UsageError if the folder has no grades of a download */
export function readGradedClass(out: string): GradedClass {
  const { grades, students: rows = [], provenance } = readGradesFile(out);
  const { data: origin } = originSchema.safeParse(readMemoryFile(out)?.assignment);
  if (origin === undefined)
    throw new UsageError(
      `The submissions in ${out} didn't come from raftlab download, so there is nowhere to upload to.`,
    );
  const chargesLateness = (provenance?.late?.percentADay ?? 0) > 0;
  // Is there a graded submission that belongs to no known student, and wasn't declared to be nobody's?
  const hasUnmatched = grades.some(({ students = [], isForNobody }) => students.length === 0 && !isForNobody);
  const gradeOf = gradeFinder(grades);
  const byUser = new Map(rows.map((row) => [personOf(row).canvasId, row]));
  const resultOf = ({ user, version }: (typeof origin.students)[number], maximum: number): Result => {
    const row = byUser.get(user);
    const grade = row && gradeOf(row);
    if (grade && hasTotal(grade)) return { version, mark: markFor(grade, out, maximum, chargesLateness) };
    // She has submitted (her version isn't ""), and her work may be one that wasn't matched to her. Her grade is then
    // withheld, instead of counting as no submission.
    const mayBeUnmatched = version !== "" && (row === undefined || hasUnmatched);
    return { version, isWithheld: mayBeUnmatched || (row !== undefined && awaitsGrade(row)) };
  };
  return {
    url: origin.url,
    labs: grades.at(0)?.labs.map(({ lab }) => lab) ?? [],
    chargesLateness,
    resultsFor: (maximum) => new Map(origin.students.map((student) => [student.user, resultOf(student, maximum)])),
  };
}

function awaitsGrade(row: StudentRow): boolean {
  return row.submissions.length > 0 || row.isWaiting || row.isMissing || hasLostSubmission(row);
}

/**
 * Returns what to upload for a grade: its points scaled to `maximum`, its report page, and a comment. `isFinal` says
 * that the points already include the course's late penalty.
 */
function markFor(grade: Grade, out: string, maximum: number, isFinal: boolean): Mark {
  const sheet = sheetOf(grade);
  const points = scalePoints(sheet, maximum);
  const read = (): string => standalonePage(out, pageNameOf(grade));
  const scaled = points === sheet.earned ? [] : [`In this gradebook: ${points} of ${maximum} points`];
  const comment = [...sheetLines(grade, sheet), ...scaled, "Download the attached page to see why."].join("\n");
  return { points, isFinal, page: { name: pageName(points, read()), read }, comment };
}
