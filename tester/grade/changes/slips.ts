/**
 * Warns the instructor of likely slips (mistakes) in the inputs of a student's grade, such as an older attempt that has
 * replaced a newer one. It compares only two gradings, and never changes a grade.
 */
import { without } from "../../base/lists";
import { isSameAdjustment } from "../students/adjustments/adjustments-file";
import type { Grade } from "../result";
import { isWaived } from "../students/missing-time";
import { describeAdjustment, hasNewFiles } from "./inputs";
import type { Pair, Standing } from "./standing";

/**
 * Returns the submission time in whole minutes, because a spreadsheet drops the seconds when it saves a file again. An
 * unknown time gives NaN, so `===` and `<` are false for it.
 */
function minuteOf({ times }: Grade): number {
  return times === undefined ? NaN : Math.floor(Date.parse(times.submitted) / 60_000);
}

/** Returns the notes that need no comparison. */
function currentStateNotes({ grade, row }: Standing): string[] {
  const missing = grade!.isAbsent && row?.isMissing && "the platform has a submission that the download lacks";
  const waiver = isWaived(grade!) && "the adjustment waives the late penalty";
  return [missing, grade!.timeDispute, waiver].filter((note) => typeof note === "string");
}

/** Returns the warnings for one student, given her earlier standing (`was`) and her current one (`is`). */
export function findSlips({ was, is }: Pair): string[] {
  if (is?.grade === undefined) return [];
  const states = currentStateNotes(is);
  if (was?.grade === undefined) return states;
  if (hasNewFiles(was.grade, is.grade)) return [...findSlipsInNewFiles(was.grade, is.grade), ...states];
  // With the same files and the same time (or still no time), don't repeat the notes that the earlier grading gave.
  const oldNotes = Object.is(minuteOf(was.grade), minuteOf(is.grade)) ? currentStateNotes(was) : [];
  return without(states, oldNotes);
}

function findSlipsInNewFiles(was: Grade, is: Grade): string[] {
  const isOlder = (is.uploadOrder ?? Infinity) < (was.uploadOrder ?? 0) || minuteOf(is) < minuteOf(was);
  // Points that were added before the new files arrived may not apply to them. Adding 0 points is harmless.
  const carriedOver = (is.adjustments ?? []).filter(
    (each) =>
      each.kind === "add" && each.points !== 0 && was.adjustments?.some((other) => isSameAdjustment(each, other)),
  );
  return [
    ...(minuteOf(is) === minuteOf(was) ? ["the same time as before"] : []),
    ...(isOlder ? ["an older attempt than before"] : []),
    ...carriedOver.map(
      (each) =>
        `the adjustment was made for ${was.isAbsent ? "no submission" : "other files"} (${describeAdjustment(each)})`,
    ),
  ];
}
