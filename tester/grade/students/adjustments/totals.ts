/** A total that the instructor sets is a judgment of certain files in certain lab parts. For other work, it waits. */
import type { Adjustment } from "../../../score/corrections";
import type { Doubt, Grade } from "../../result";
import { keyOf } from "../../roster/table/columns";

export const OUTDATED_TOTAL: Doubt = {
  about: "adjustment row",
  source: "total",
  text: 'The "total" in the adjustments was given for other files or lab parts. Remove its row, or change its reason to give it for these.',
};

function workOf({ labs, submissionHash }: Grade): string {
  return `${labs.map(({ lab }) => lab).join()} ${submissionHash}`;
}

/** Records that a total, or a 0 for missing work, is for this grade's work, unless it was given earlier. */
export function givenFor(grade: Grade, adjustment: Adjustment): Adjustment {
  const isForWork = adjustment.kind === "total" || (grade.isAbsent && adjustment.points === 0);
  return isForWork ? { ...adjustment, givenFor: adjustment.givenFor ?? workOf(grade) } : adjustment;
}

/** Whether this is a 0 for missing work, which has no hash, and the student has handed in since. */
export function hasLapsed({ isAbsent }: Grade, { points, givenFor }: Adjustment): boolean {
  return !isAbsent && points === 0 && givenFor?.endsWith(" ") === true;
}

/** Withholds a grade whose total was given for other work. */
export function withTotalChecked({ doubts = [], ...grade }: Grade): Grade {
  const isOutdated = grade.adjustments?.some(
    ({ kind, givenFor }) => kind === "total" && givenFor !== undefined && givenFor !== workOf(grade),
  );
  const all = [...doubts.filter(({ source }) => source !== "total"), ...(isOutdated ? [OUTDATED_TOTAL] : [])];
  return all.length === 0 ? grade : { ...grade, doubts: all };
}

export function hasOutdatedTotal({ doubts = [] }: Grade): boolean {
  return doubts.some(({ source }) => source === "total");
}

/** Returns a text that is the same for rows that do the same, whomever they name. */
export function effectOf({ kind, points, written, lab, reason }: Adjustment): string {
  return JSON.stringify([kind, written ?? points, lab, keyOf(reason)]);
}
