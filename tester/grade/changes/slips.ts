/** Notes the likely slips in a student's new files. A note compares only two gradings, and never changes a grade. */
import { areSame } from "../students/adjustments/adjustments-file";
import { hasSetTotal } from "../hand-graded";
import type { Grade } from "../result";
import { hasNewFiles } from "./inputs";

/** A spreadsheet drops the seconds of a time that it saves again. */
function minuteOf({ times }: Grade): number {
  return times === undefined ? NaN : Math.floor(Date.parse(times.submitted) / 60_000);
}

export function slipsBetween(was: Grade | undefined, is: Grade | undefined): string[] {
  if (was === undefined || is === undefined || !hasNewFiles(was, is)) return [];
  const isOlder = (is.uploadOrder ?? Infinity) < (was.uploadOrder ?? 0) || minuteOf(is) < minuteOf(was);
  const hasOldTotal = (hasSetTotal(is) || was.isAbsent) && areSame(was.adjustments, is.adjustments);
  return [
    ...(minuteOf(is) === minuteOf(was) ? ["the same time as before"] : []),
    ...(isOlder ? ["an older attempt than before"] : []),
    ...(hasOldTotal ? [`the adjustment was made for ${was.isAbsent ? "no submission" : "other files"}`] : []),
  ];
}
