/** Notes the likely slips in a student's inputs. A note compares only two gradings, and never changes a grade. */
import { areSame } from "../students/adjustments/adjustments-file";
import { hasSetTotal } from "../hand-graded";
import type { Grade } from "../result";
import { hasNewFiles } from "./inputs";
import type { Pair } from "./standing";

/** A spreadsheet drops the seconds of a time that it saves again. */
function minuteOf({ times }: Grade): number {
  return times === undefined ? NaN : Math.floor(Date.parse(times.submitted) / 60_000);
}

export function slipsIn({ was, is }: Pair): string[] {
  const [old, now] = [was?.grade, is?.grade];
  if (now === undefined) return [];
  const isNew = old === undefined || hasNewFiles(old, now);
  // The platform may not know that the class has got a later deadline.
  const isDueLater = (is!.late?.dueMs ?? 0) > (was?.late?.dueMs ?? Infinity);
  const hasNewDispute =
    isNew || (!isDueLater && (old.timeDispute === undefined || !Object.is(minuteOf(old), minuteOf(now))));
  return [
    ...(old !== undefined && isNew ? slipsInFiles(old, now) : []),
    ...(now.isAbsent && is!.row?.isMissing && (isNew || !was?.row?.isMissing)
      ? ["the platform has a submission that the download lacks"]
      : []),
    ...(hasNewDispute && now.timeDispute !== undefined ? [now.timeDispute] : []),
  ];
}

function slipsInFiles(was: Grade, is: Grade): string[] {
  const isOlder = (is.uploadOrder ?? Infinity) < (was.uploadOrder ?? 0) || minuteOf(is) < minuteOf(was);
  const hasOldTotal = (hasSetTotal(is) || was.isAbsent) && areSame(was.adjustments, is.adjustments);
  return [
    ...(minuteOf(is) === minuteOf(was) ? ["the same time as before"] : []),
    ...(isOlder ? ["an older attempt than before"] : []),
    ...(hasOldTotal ? [`the adjustment was made for ${was.isAbsent ? "no submission" : "other files"}`] : []),
  ];
}
