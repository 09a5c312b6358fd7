/** Notes the likely slips in a student's inputs. A note compares only two gradings, and never changes a grade. */
import { areSame } from "../students/adjustments/adjustments-file";
import { hasSetTotal } from "../hand-graded";
import type { Grade } from "../result";
import { hasNewFiles } from "./inputs";
import type { Pair, Standing } from "./standing";

/** A spreadsheet drops the seconds of a time that it saves again. */
function minuteOf({ times }: Grade): number {
  return times === undefined ? NaN : Math.floor(Date.parse(times.submitted) / 60_000);
}

export function slipsIn({ was, is }: Pair): string[] {
  if (is?.grade === undefined) return [];
  const { grade, row } = is;
  const missing = grade.isAbsent && row?.isMissing ? ["the platform has a submission that the download lacks"] : [];
  const dispute = grade.timeDispute === undefined ? [] : [grade.timeDispute];
  if (was?.grade === undefined) return [...missing, ...dispute];
  const parts = hasTotalForOtherParts(was.grade, grade) ? ["the total was set for other lab parts"] : [];
  if (hasNewFiles(was.grade, grade)) return [...slipsInFiles(was.grade, grade), ...parts, ...dispute];
  return [...parts, ...(was.row?.isMissing ? [] : missing), ...(hasNewDispute(was, is) ? dispute : [])];
}

function hasTotalForOtherParts(was: Grade, is: Grade): boolean {
  const [old, now] = [was, is].map(({ labs }) => labs.map(({ lab }) => lab).join());
  return old !== now && hasSetTotal(is) && areSame(was.adjustments, is.adjustments);
}

/** The platform may not know that the class has got a later deadline, so that raises no new dispute. */
function hasNewDispute(was: Standing, is: Standing): boolean {
  if ((is.late?.dueMs ?? 0) > (was.late?.dueMs ?? Infinity)) return false;
  return was.grade!.timeDispute === undefined || !Object.is(minuteOf(was.grade!), minuteOf(is.grade!));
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
