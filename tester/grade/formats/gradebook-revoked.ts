/**
 * Finds the students who have lost a published grade, because a new export still has it in their cells. A submission
 * that is merely missing, unmatched or waiting for a regrade keeps its published grade.
 */
import { indexBy } from "../../base/group-by";
import type { Choices } from "../options";
import { hasTotal, type Grade } from "../result";
import { Confirmed } from "../roster/match/confirmed";
import { fullLabelOf } from "../roster/match/match";
import { sheetOf } from "../sheet";
import { areAmong } from "../student";
import type { ColumnPoints } from "./gradebook-column";
import { assign, whyNoGrade, type GradebookEntry, type MatchOptions } from "./gradebook-students";
import { hasSetTotal } from "../hand-graded";

interface LostGrade {
  /** What the student had in the gradebook. */
  points: number;
  /** Whether an export has had these points since she lost them. */
  wasExported: boolean;
}

/** By each student's label. */
export type LostPoints = ReadonlyMap<string, LostGrade>;

export interface RevokedOptions extends MatchOptions, Pick<Choices, "match"> {
  /** The folder's last grades, and the options that placed them. */
  earlier?: { grades: readonly Grade[]; choices: Choices } | undefined;
  /** What earlier commands took away, and the export may still have. */
  lostPoints?: LostPoints | undefined;
}

/** @param entries the students, with their current grades */
export function lostPointsOf(
  grades: readonly Grade[],
  entries: readonly GradebookEntry[],
  points: ColumnPoints,
  options: RevokedOptions,
): LostPoints {
  const before = earlierEntries(entries, options);
  const inNewRows = new Set(
    entries.flatMap((entry, i) => namesIn(entry).filter((name) => !namesIn(before[i]).includes(name))),
  );
  const current = indexBy(grades, "submission");
  const lost = new Map(options.lostPoints);
  for (const [i, entry] of entries.entries()) {
    if (entry.grades.some(hasTotal)) lost.delete(fullLabelOf(entry));
    else if (whyNoGrade(before[i]) === undefined) {
      const [was] = before[i].grades;
      const is = current.get(was.submission);
      const hasMoved = inNewRows.has(was.submission) || isTakenAway(was, is, options);
      const isLost = namesIn(entry).includes(was.submission) ? hasSetTotal(was) && !hasSetTotal(is!) : hasMoved;
      if (isLost)
        lost.set(fullLabelOf(entry), { points: points.valueAt(entry.rows[0], sheetOf(was)), wasExported: false });
    }
  }
  return lost;
}

/**
 * Returns the losses to remember after an export. One is settled when its points have been in an export and are gone.
 * An export that merely lacks them may be older than their import.
 *
 * @param exported the labels of the students whose cells have the lost points
 */
export function unsettled(lost: LostPoints, exported: readonly string[]): LostPoints {
  const open = [...lost].filter(([label, { wasExported }]) => exported.includes(label) || !wasExported);
  return new Map(open.map(([label, { points }]) => [label, { points, wasExported: exported.includes(label) }]));
}

function namesIn({ grades }: GradebookEntry): string[] {
  return grades.map(({ submission }) => submission);
}

/** Returns the same students, with the grades that they had before this command. */
function earlierEntries(entries: readonly GradebookEntry[], { earlier, held = [] }: RevokedOptions): GradebookEntry[] {
  const { match, gradebookMatch } = earlier?.choices ?? {};
  const copies = entries.map((entry): GradebookEntry => ({
    ...entry,
    grades: [],
    unconfirmed: [],
    submissions: undefined,
  }));
  assign(earlier?.grades ?? [], copies, { held: new Confirmed("--match", match).addedTo(held), gradebookMatch });
  return copies;
}

/** Whether a grade has left a row by the instructor's decision: through the roster, a match or an adjustment. */
function isTakenAway(was: Grade, is: Grade | undefined, { match, gradebookMatch }: RevokedOptions): boolean {
  if (is === undefined) return was.isAbsent === true;
  if (was.students && is.students && !areAmong(was.students, is.students)) return true;
  if (new Confirmed("--match", match).of(is.submission) === "") return true;
  return new Confirmed("--gradebook-match", gradebookMatch).of(is.submission) !== undefined;
}
