/** Withholds the total of work that the platform flags as late, if a penalty applies and nothing gives its time. */
import { isWithheld, rowProblemsOf, type Doubt, type Grade } from "../result";
import { hasSetTotal } from "../hand-graded";
import type { Timing } from "./timing";
import { sheetOf } from "../sheet";
import type { LateRule } from "../time/deadline";

export const MISSING_TIME: Doubt = {
  about: "late days",
  source: "flag",
  text: "The platform flags it as late, but nothing gives its time.",
};

export const MISSING_TIME_ADVICE =
  'Enter each time in the roster\'s column "submitted", and grade the class again. Beside --gradebook, a --roster with "login" and "submitted" for just these students is enough. To charge no penalty, add 0 points with a reason in adjustments.csv.';

export function lacksTime({ isFlagged, submittedAtMs }: Timing, { percentADay }: LateRule): boolean {
  return percentADay > 0 && isFlagged && submittedAtMs === undefined;
}

/**
 * Releases the total if the penalty can't matter, or if an adjustment waives it. It also drops the other doubts of a
 * grade from version 0.9, which named the gradebook as the source of Moodle's flag.
 */
export function withWaiver({ doubts = [], ...grade }: Grade): Grade {
  const isFlagged = doubts.some(({ source }) => source === "flag" || source === "gradebook");
  const isSettled = hasWaiver(grade) || sheetOf({ labs: grade.labs }).earned === 0;
  const late = isFlagged && grade.times === undefined ? [{ ...MISSING_TIME, ...(isSettled && { isSettled }) }] : [];
  const all = [...late, ...rowProblemsOf({ doubts })];
  return all.length === 0 ? grade : { ...grade, doubts: all };
}

/** Whether the total is withheld because the late work's time is missing. */
export function waitsForTime({ doubts = [] }: Grade): boolean {
  return isWithheld({ doubts: doubts.filter((each) => rowProblemsOf({ doubts: [each] }).length === 0) });
}

function hasWaiver({ adjustments = [] }: Grade): boolean {
  return adjustments.some(({ kind, points }) => kind === "total" || points === 0);
}

/** Whether an adjustment takes the place of a late penalty. */
export function isWaived(grade: Grade): boolean {
  const { lateness, doubts = [] } = grade;
  return lateness?.percent ? hasSetTotal(grade) : hasWaiver(grade) && doubts.some(({ source }) => source === "flag");
}
