/** Finds the cells of a gradebook that may still hold a grade that their student has lost. */
import { hasTotal, type Grade } from "../result";
import { fullLabelOf } from "../roster/match/match";
import { sheetOf } from "../sheet";
import type { ColumnPoints } from "./gradebook-column";
import { assign, whyNoGrade, type GradebookEntry, type MatchOptions } from "./gradebook-students";

/** The points that students had in the gradebook before they lost their grades, by each student's label. */
export type LostPoints = ReadonlyMap<string, number>;

export interface RevokedOptions {
  /** The grades that this command may take away from a student, with the matches that once placed them. */
  revoked?: (MatchOptions & { grades: readonly Grade[] }) | undefined;
  /** What earlier commands took away. */
  lostPoints?: LostPoints | undefined;
}

/** @param entries the students, with their current grades */
export function lostPointsOf(
  entries: readonly GradebookEntry[],
  points: ColumnPoints,
  { revoked, lostPoints }: RevokedOptions,
): LostPoints {
  const lost = new Map(lostPoints);
  const earlier = entries.map((entry): GradebookEntry => ({ ...entry, grades: [], unconfirmed: [] }));
  if (revoked !== undefined) assign(revoked.grades, earlier, revoked);
  for (const entry of earlier.filter((each) => whyNoGrade(each) === undefined))
    lost.set(fullLabelOf(entry), points.valueAt(entry.rows[0], sheetOf(entry.grades[0])));
  for (const entry of entries) if (entry.grades.some(hasTotal)) lost.delete(fullLabelOf(entry));
  return lost;
}
