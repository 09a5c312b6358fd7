/**
 * Decides what `raftlab upload` does for each student, by comparing her cell (her current state in Canvas or Moodle)
 * with her mark (the points and report page that she should get). The same rule makes the plan, guards each write, and
 * confirms it.
 */
import { groupBy } from "../base/group-by";
import { uploadedPoints } from "./page-name";
import type { Assignment, Cell, Mark } from "./service";

/** What the graded folder has for a student. */
export interface Result {
  /** Her cell's version at the time of the download. */
  version: string;
  /** Absent if she has no grade. */
  mark?: Mark;
  /** Set if she has submitted, but has no grade yet. */
  isWithheld?: boolean;
}

/** What the upload does for one student. `same` means that the platform already has her mark. */
export type Step = { cell: Cell } & (
  | { kind: "send"; mark: Mark }
  | { kind: "same" | "no submission" }
  /** `left`: the student is left alone for good. `held`: her grade waits until the instructor has done something. */
  | { kind: "left" | "held"; why: string }
);

/** @param result undefined if she wasn't in the download */
export function decide(cell: Cell, result: Result | undefined, assignment: Assignment): Step {
  const { version = "", mark, isWithheld } = result ?? {};
  const { points } = cell;
  const retainedText = points === undefined ? "" : `, and keeps ${points}`;
  if (cell.isExcused) return { cell, kind: "left", why: "is excused" };
  if (cell.version !== version) return { cell, kind: "held", why: `has submitted since the download${retainedText}` };
  if (isWithheld) return { cell, kind: "held", why: `has no grade yet${retainedText}` };
  if (mark !== undefined) return decideOnMark(cell, mark, assignment);
  // She has no grade in the graded folder, but the platform still has the points of an earlier upload.
  const hasStaleUpload = points !== undefined && points === uploadedPoints(cell.pages);
  return hasStaleUpload
    ? { cell, kind: "held", why: `has lost the grade: remove the ${points} by hand` }
    : { cell, kind: "no submission" };
}

function decideOnMark(cell: Cell, mark: Mark, assignment: Assignment): Step {
  const { points } = cell;
  if (isDelivered(cell, mark)) return { cell, kind: "same" };
  // Points that differ from both the new mark and the last upload were entered by a person, and are never overwritten.
  if (points !== undefined && points !== mark.points && points !== uploadedPoints(cell.pages))
    return { cell, kind: "left", why: `has ${points}, entered by hand; raftlab gives ${mark.points}` };
  if (cell.closed !== undefined) return { cell, kind: "held", why: `doesn't get ${mark.points}: ${cell.closed}` };
  if (mark.points > assignment.maximum && !assignment.takesBonus)
    return { cell, kind: "held", why: `doesn't get ${mark.points}: the platform takes no more than the maximum` };
  return { cell, kind: "send", mark };
}

/**
 * Whether the platform already has the mark: the same points, the page as the newest one and not duplicated, and no
 * late deduction on top of points that already include the course's penalty.
 */
function isDelivered({ points, pages, isPenalized }: Cell, mark: Mark): boolean {
  const hasPageOnce = pages.at(-1) === mark.page.name && pages.at(-2) !== mark.page.name;
  return points === mark.points && hasPageOnce && !(isPenalized && mark.isFinal);
}

const SHARED_GRADE_REASON =
  'is in a group whose grades must differ: turn on "Assign Grades to Each Student Individually"';

/**
 * Decides for each student. Where the platform gives one grade to a whole group, a grade is sent only if it is right
 * for every member.
 *
 * @param results by user
 */
export function planUpload(
  cells: readonly Cell[],
  results: ReadonlyMap<string, Result>,
  assignment: Assignment,
): Step[] {
  const steps = cells.map((cell) => decide(cell, results.get(cell.user), assignment));
  const groups = groupBy(steps, ({ cell }) => cell.group);
  return steps.map((step) => {
    const { cell } = step;
    if (step.kind !== "send" || cell.group === undefined) return step;
    const isSafe = groups.get(cell.group)!.every((other) => mayShare(other, step.mark, cell));
    return isSafe ? step : { cell, kind: "held", why: SHARED_GRADE_REASON };
  });
}

/**
 * Whether it is harmless that sending `mark` for `cell` also writes it for this teammate. The platform skips an excused
 * teammate, unless the write also waives the late policy, which would end her excuse.
 */
function mayShare(teammate: Step, mark: Mark, cell: Cell): boolean {
  if (teammate.cell.isExcused) return !(cell.isPenalized && mark.isFinal);
  if (teammate.kind === "send") return teammate.mark.points === mark.points;
  return teammate.kind === "same" && teammate.cell.points === mark.points;
}
