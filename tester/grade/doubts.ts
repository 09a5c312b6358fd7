/**
 * Decides which contradictions among the inputs withhold a grade. A doubt about the owners lasts until a match or the
 * roster ends it. An adjustment can also settle a doubt about the late days or the attempt.
 */
import { decisionOf, type Adjustment } from "../score/corrections";
import type { Doubt, Grade, GradesFile } from "./result";
import { fullLabelsOf } from "./roster/match/match";
import { predecessorFinder, sightingFinder, sightingsBefore } from "./folder/sightings";
import { conflictOf } from "./folder/stale-files";
import { sheetOf } from "./sheet";
import { lostWorkFinder, missingNamesIn } from "./folder/absentees";
import { isConverted } from "./students/shard-tables";
import { changedTeamFinder } from "./folder/changed-teams";
import { studentKey } from "./student";
import { inQuotes } from "./roster/table/sheet";

export const LATE_DAYS_ADVICE =
  "If the late days are wrong, correct the roster or the deadline, and grade the class again. If they are right, confirm them with a new row in adjustments.csv that adds 0 points.";

const STALE_TOTAL: Doubt = {
  about: "stale total",
  text: "Its adjustment was made for earlier files, or for no submission. Remove it from adjustments.csv, or confirm it with a new reason.",
};

const MISSING_WORK: Doubt = {
  about: "missing work",
  text: "Its total was made for no submission, but the platform has one now. Download the submissions again, or confirm the total with a new reason.",
};

export function isAboutLateDays({ about }: Doubt): boolean {
  return about === "late days" || about === "stale time" || about === "changed team";
}

/**
 * Adds the doubts that only an earlier grading shows, and marks those that withhold nothing.
 *
 * @param earlier the gradings that these grades follow, newest first
 * @param last the one whose teams they are compared with
 */
export function withDoubtsWeighed(
  file: GradesFile,
  earlier: readonly (Pick<GradesFile, "grades" | "students" | "provenance"> | undefined)[],
  last = earlier.find(Boolean),
): GradesFile {
  const predecessors = earlier.map((each) => predecessorFinder(each?.grades ?? [], file.grades));
  const [sightingOf, ...finders] = [file, ...earlier].map(sightingFinder);
  const teamChangesOf = changedTeamFinder(last, file, last?.provenance?.late?.dueMs !== file.provenance?.late?.dueMs);
  const lostWorkOf = lostWorkFinder(file, last);
  const hasPenalty = (file.provenance?.late?.percentADay ?? 0) > 0;
  const ownerless = file.grades.filter(({ students, adjustments }) => students === undefined && adjustments);
  const missing = missingNamesIn(file);
  // An older version didn't record whose work was missing, so its totals may have been made for that.
  const missingWork = earlier[0] && isConverted(earlier[0]) ? { ...MISSING_WORK, olderRows: [] } : MISSING_WORK;
  const grades = file.grades.map(({ doubts: known = [], sightings: _, ...grade }): Grade => {
    const history = predecessors.flatMap((find, i) => find(grade).map((was) => finders[i](was, grade)));
    const before = history.map((each) => each.grade);
    const all = known.filter((each) => !isAboutAdjustment(each));
    const now = sightingOf(grade);
    const sightings = sightingsBefore(now, history);
    const stale = [...(conflictOf(now.sighting, sightings) ?? []), ...teamChangesOf(grade), ...lostWorkOf(grade)];
    if (missing.has(grade.submission)) stale.push(missingWork);
    all.push(
      ...stale.filter((each) => !all.some(({ about }) => about === each.about)),
      ...adjustmentDoubts(grade, before),
      ...leftBehind(grade, ownerless),
    );
    const canCost = hasPenalty && sheetOf({ labs: grade.labs }).earned > 0;
    const doubts = all
      .filter((each) => canCost || !isAboutLateDays(each))
      .map((each) => (each.about === "owners" || isAboutAdjustment(each) ? each : weighed(each, grade, before)));
    return {
      ...grade,
      ...(sightings.length > 0 && { sightings }),
      ...(doubts.length > 0 && !grade.isForNobody && { doubts }),
    };
  });
  return { ...file, grades };
}

function adjustmentDoubts(grade: Grade, history: readonly Grade[]): Doubt[] {
  const { adjustments = [], students } = grade;
  if (students !== undefined && adjustments.some(({ madeForStudents }) => madeForStudents)) {
    const text = `Its adjustment now reaches ${fullLabelsOf(students)}, but was made for a different student or team. Correct adjustments.csv, or confirm the row with a new reason.`;
    return [{ about: "moved adjustment", text }];
  }
  // Points that were added to no submission were the whole total.
  const isStale = ({ kind, points, madeFor }: Adjustment): boolean =>
    kind === "total" ? madeFor !== undefined : madeFor === "" && points > 0;
  const counted = history.filter((was) => was.submissionHash === grade.submissionHash).flatMap(undoubtedRowsOf);
  return adjustments.some((each) => isStale(each) && !counted.includes(decisionOf(each))) ? [STALE_TOTAL] : [];
}

/** An adjustment that names a submission stays with it, even if its student now has another one. */
function leftBehind({ students = [], adjustments: own = [] }: Grade, ownerless: readonly Grade[]): Doubt[] {
  const isLost = (each: Adjustment): boolean =>
    (each.kind === "total" || each.points !== 0) &&
    students.some((student) => each.madeForStudents?.includes(studentKey(student))) &&
    !own.some((other) => other.kind === "total" || decisionOf(other) === decisionOf(each));
  const old = ownerless.find(({ adjustments }) => adjustments!.some(isLost));
  if (old === undefined) return [];
  const text = `An adjustment was made for its student, but names ${inQuotes(old.submission)}, which now counts for nobody. Remove that row from adjustments.csv. If it still applies, give the new submission one row like it.`;
  return [{ about: "moved adjustment", text }];
}

/** Returns the adjustments for other files that have counted anyway, as in the folders of older releases. */
function undoubtedRowsOf({ adjustments = [], doubts = [], isForNobody }: Grade): string[] {
  if (isForNobody || doubts.some(isAboutAdjustment)) return [];
  return adjustments.filter(({ madeFor }) => madeFor !== undefined).map(decisionOf);
}

function isAboutAdjustment({ about }: Doubt): boolean {
  return about === "stale total" || about === "moved adjustment";
}

function factsOf({ about, source, days, otherDays, timeMs, numbers, students = [] }: Doubt): string {
  return JSON.stringify([about, source, days, otherDays, timeMs, numbers, [...students].sort()]);
}

/** Returns the adjustments from before the oldest grading that had this doubt. */
function rowsBefore(doubt: Doubt, history: readonly Grade[]): string[] {
  const same = history.map(({ doubts }) => doubts?.find((each) => factsOf(each) === factsOf(doubt)));
  const oldest = same.findLastIndex(Boolean);
  const rows = history.slice(oldest + 1).flatMap(({ adjustments = [] }) => adjustments.map(decisionOf));
  return oldest < 0 ? (doubt.olderRows ?? rows) : [...new Set([...(same[oldest]!.olderRows ?? []), ...rows])];
}

/** A total makes a doubt about a submission irrelevant. Otherwise, only a row that is newer than the doubt counts. */
function weighed({ isSettled, ...doubt }: Doubt, { adjustments = [] }: Grade, history: readonly Grade[]): Doubt {
  const olderRows = rowsBefore(doubt, history);
  const settles = (each: Adjustment): boolean =>
    (each.kind === "total" && (doubt.about !== "missing work" || !olderRows.includes(decisionOf(each)))) ||
    (each.points === 0 && each.madeFor === undefined && !olderRows.includes(decisionOf(each)));
  return { ...doubt, olderRows, ...(adjustments.some(settles) && { isSettled: true }) };
}
