/**
 * Decides which contradictions among the inputs withhold a grade. A doubt about the owners lasts until a match or the
 * roster ends it. An adjustment can also settle a doubt about the late days.
 */
import { adjustmentInWords, type Adjustment } from "../score/corrections";
import { keysOf, pairGrades } from "./comparison";
import type { Doubt, Grade, GradesFile } from "./result";
import { sheetOf } from "./sheet";

export const LATE_DAYS_ADVICE =
  "If the late days are wrong, correct the roster or the deadline, and grade the class again. If they are right, confirm them with a new row in adjustments.csv that adds 0 points.";

const STALE_TIME: Doubt = { about: "stale time", text: 'It has new files, but its old "submitted" time.' };
const STALE_TOTAL: Doubt = {
  about: "stale total",
  text: "Its total was made for earlier files. Remove it from adjustments.csv, or confirm it with a new reason.",
};

export function isAboutLateDays({ about }: Doubt): boolean {
  return about === "late days" || about === "stale time";
}

/**
 * Adds the doubts that only an earlier grading shows, and marks those that withhold nothing.
 *
 * @param earlier the first grading that has a submission counts
 */
export function withDoubtsWeighed(
  file: GradesFile,
  earlier: readonly (Pick<GradesFile, "grades"> | undefined)[],
): GradesFile {
  const pairs = earlier.map((each) => pairGrades(each?.grades ?? [], file.grades));
  const hasPenalty = (file.provenance?.late?.percentADay ?? 0) > 0;
  const grades = file.grades.map(({ doubts: known = [], ...grade }, i): Grade => {
    const was = pairs.map((each) => each[i].was).find(Boolean);
    const all = known.filter(({ about }) => about !== "stale total");
    if (hasStaleTime(grade, was) && !all.some(({ about }) => about === "stale time")) all.push(STALE_TIME);
    if (grade.adjustments?.some(({ kind, madeFor }) => kind === "total" && madeFor)) all.push(STALE_TOTAL);
    const canCost = hasPenalty && sheetOf({ labs: grade.labs }).earned > 0;
    const doubts = all.flatMap((each) => (!isAboutLateDays(each) ? each : canCost ? weighed(each, grade, was) : []));
    return doubts.length === 0 || grade.isForNobody ? grade : { ...grade, doubts };
  });
  return { ...file, grades };
}

function hasStaleTime(grade: Grade, was: Grade | undefined): boolean {
  if (was?.times === undefined || was.times.submitted !== grade.times?.submitted) return false;
  if (was.doubts?.some(({ about }) => about === "stale time")) return true;
  if (keysOf(was) !== keysOf(grade)) return false;
  // If no test ran, the instructor was asked to repair the files.
  return was.submissionHash !== grade.submissionHash && was.labs.some(({ status }) => status === "graded");
}

/** A total makes the late days irrelevant. A row with 0 points confirms them, unless it is older than the doubt. */
function weighed({ about, text }: Doubt, { adjustments = [] }: Grade, was: Grade | undefined): Doubt {
  const same = was?.doubts?.find((each) => each.text === text);
  const olderRows = same?.olderRows ?? was?.adjustments?.map(adjustmentInWords) ?? [];
  const settles = (each: Adjustment): boolean =>
    each.kind === "total" || (each.points === 0 && !each.madeFor && !olderRows.includes(adjustmentInWords(each)));
  return { about, text, olderRows, ...(adjustments.some(settles) && { isSettled: true }) };
}
