/** Withholds the total of work that the platform flags as late, if a penalty applies and nothing gives its time. */
import type { Doubt, Grade } from "../result";
import type { Timing } from "./timing";
import { sheetOf } from "../sheet";
import type { LateRule } from "../time/deadline";

export const MISSING_TIME: Doubt = {
  about: "late days",
  source: "flag",
  text: "The platform flags it as late, but nothing gives its time.",
};

export const MISSING_TIME_ADVICE =
  'Enter each time in the roster\'s column "submitted", and grade the class again. To charge no penalty, add 0 points in adjustments.csv.';

export function lacksTime({ isFlagged, submittedAtMs }: Timing, { percentADay }: LateRule): boolean {
  return percentADay > 0 && isFlagged && submittedAtMs === undefined;
}

/**
 * Releases the total if the penalty can't matter, or if an adjustment waives it. It also drops the other doubts of a
 * grade from version 0.9, which named the gradebook as the source of Moodle's flag.
 */
export function withWaiver({ doubts = [], ...grade }: Grade): Grade {
  const isFlagged = doubts.some(({ source }) => source === "flag" || source === "gradebook");
  if (!isFlagged || grade.times !== undefined) return grade;
  const isWaived = grade.adjustments?.some(({ kind, points }) => kind === "total" || points === 0);
  const isSettled = isWaived || sheetOf({ labs: grade.labs }).earned === 0;
  return { ...grade, doubts: [{ ...MISSING_TIME, ...(isSettled && { isSettled }) }] };
}
