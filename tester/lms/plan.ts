/**
 * Decides what `raftlab upload` does for each student, by comparing her cell (her current state in Canvas or Moodle)
 * with her mark (the points and report page that she should get). The same rule makes the plan, guards each write, and
 * confirms it.
 */
import { deadlineAt, type Facts } from "../grade/platforms/downloaded/class-file";
import { factsOf, findChangedLateness, findChangedWork } from "./facts";
import { hasPointsOf, parsePageName } from "./page-name";
import type { SentLog } from "./sent-log";
import type { Assignment, Cell, Mark } from "./service";

/** What the graded folder has for a student. */
export interface Result {
  /** Her cell at the time of the download. An older folder has only the version. */
  facts: Facts | Pick<Facts, "version" | "page">;
  /** Her submission's name, which her teammates share. */
  submission?: string | undefined;
  /** Absent if she has no grade. */
  mark?: Mark;
  /** Set if she has submitted, but has no grade yet. */
  isWithheld?: boolean | undefined;
  /** Her 0, if nothing in the folder may be hers. It is due after `afterMs` and after the platform's deadline. */
  ifMissing?: { mark: Mark; afterMs: number };
}

/** What the decisions need, beside a cell. */
export interface Upload {
  assignment: Assignment;
  /** By user. */
  results: ReadonlyMap<string, Result>;
  log: SentLog;
}

/** What the upload does for one student. */
export type Decision = { cell: Cell } &
  /** `same`: the platform already has her mark. */
  (
    | { kind: "send" | "same"; mark: Mark }
    | { kind: "no submission" }
    /** `left`: the student is left alone for good. `held`: her grade waits until the instructor has done something. */
    | { kind: "left" | "held"; why: string; isStale?: true; isByHand?: true }
  );

const NO_GRADE: Mark = { points: undefined, isFinal: false, comment: "" };

function keeping({ points }: Cell): string {
  return points === undefined ? "" : `, and keeps ${points}`;
}

export function decide(reading: Cell, upload: Upload): Decision {
  const cell = upload.log.complete(reading);
  const { facts = { version: "" }, mark, isWithheld } = upload.results.get(cell.user) ?? {};
  if (cell.isExcused) return { cell, kind: "left", why: "is excused" };
  const change =
    findChangedWork(cell, facts) ?? (mark && findChangedLateness(cell, recordOf(cell, upload), mark.isFinal));
  if (change) return { cell, kind: "held", why: `${change} since the download${keeping(cell)}`, isStale: true };
  if (isWithheld) return { cell, kind: "held", why: `has no grade yet${keeping(cell)}` };
  return mark === undefined ? decideWithoutGrade(cell, upload) : decideOnMark(cell, mark, upload);
}

/** A fact that the folder hasn't recorded counts as unchanged. */
function recordOf(cell: Cell, { results }: Upload): Facts {
  const facts = results.get(cell.user)?.facts;
  return facts && "team" in facts ? facts : factsOf(cell);
}

/** Returns her 0 if her work is overdue, and the end of an earlier 0 if her deadline has moved. */
function markIfMissing(cell: Cell, upload: Upload): Mark | undefined {
  const { ifMissing } = upload.results.get(cell.user) ?? {};
  const { points, dueMs } = cell;
  // Points without a grader come from the platform's own policy for missing work.
  if (ifMissing === undefined || (points === undefined && cell.counted !== undefined)) return undefined;
  // Our page would make a grader's 0 ours, and later work or an extension would then replace it.
  if (points === 0 && !hasUploadedPoints(cell, upload)) return undefined;
  // oxlint-disable-next-line raftlab/deterministic -- a deadline passes in real time
  if (dueMs !== undefined && Date.now() > Math.max(deadlineAt(dueMs), ifMissing.afterMs)) return ifMissing.mark;
  return (points ?? parsePageName(cell.pages.at(-1))?.points) === 0 ? NO_GRADE : undefined;
}

function decideWithoutGrade(cell: Cell, upload: Upload): Decision {
  const { points } = cell;
  const hasNothing = cell.version === "" && !cell.isOutsider;
  const mark = hasNothing ? markIfMissing(cell, upload) : undefined;
  if (mark !== undefined) return decideOnMark(cell, mark, upload);
  if (points !== 0 && hasUploadedPoints(cell, upload))
    return { cell, kind: "held", why: `has lost the grade: remove the ${points} by hand` };
  if (hasNothing) return { cell, kind: "no submission" };
  return { cell, kind: "left", why: `isn't known as an author of the team's work${keeping(cell)}: see --match` };
}

function decideOnMark(cell: Cell, wanted: Mark, upload: Upload): Decision {
  const { points, pageWaitsUntil } = cell;
  const mark = { ...wanted, keepsFeedback: pageWaitsUntil !== undefined };
  if (isDelivered(cell, mark)) return { cell, kind: "same", mark };
  const replacesPoints = points !== undefined && points !== mark.points;
  // Points that differ from both the new mark and the last upload were entered by a person, and are never overwritten.
  if (replacesPoints && !hasUploadedPoints(cell, upload))
    return { cell, kind: "left", why: `has ${points}, entered by hand; raftlab gives ${mark.points}`, isByHand: true };
  const obstacle = (replacesPoints ? whyNotOurs(cell, upload) : undefined) ?? whyRefused(cell, mark, upload.assignment);
  if (obstacle === undefined) return { cell, kind: "send", mark };
  const what = mark.points === undefined ? `keeps ${points}` : `doesn't get ${mark.points}`;
  return { cell, kind: "held", why: `${what}: ${obstacle}` };
}

function hasUploadedPoints(cell: Cell, { log, assignment }: Upload): boolean {
  return log.latestOf(cell).some((page) => hasPointsOf(page, cell.points, assignment.maximum));
}

/**
 * Returns why this folder must not replace an upload of another. It may if it was graded afterward, unless that would
 * undo an adjustment that it lacks.
 */
function whyNotOurs(cell: Cell, upload: Upload): string | undefined {
  const name = cell.pages.at(-1)!;
  const page = parsePageName(name);
  if (page?.maximum === undefined || upload.log.pagesOf(cell.user).includes(name)) return undefined;
  const start = `another graded folder has sent ${cell.points}`;
  if (page.isAdjusted)
    return `${start}, with an adjustment. Copy that row of its adjustments into this folder, and grade again. If the points still differ, clear the grade on the platform`;
  return name === upload.results.get(cell.user)?.facts.page ? undefined : `${start} since the download`;
}

function whyRefused(cell: Cell, { points, isFinal }: Mark, assignment: Assignment): string | undefined {
  if (cell.closed !== undefined) return cell.closed;
  if (isPenalizedTwice(cell, { points, isFinal }) && assignment.howToEndPenalty)
    return `the platform would add its late penalty to yours, so ${assignment.howToEndPenalty}`;
  if (points === cell.points) return undefined;
  if (cell.isLocked) return "the grade is locked or overridden in the gradebook";
  const isTooHigh = (points ?? 0) > assignment.maximum && !assignment.takesBonus;
  return isTooHigh ? "the platform takes no more than the maximum" : undefined;
}

export function isPenalizedTwice(cell: Cell, { points, isFinal }: Pick<Mark, "points" | "isFinal">): boolean {
  return cell.isPenalized && isFinal && points !== 0;
}

/** Whether the platform has the mark's points with no second penalty, and its page as the newest and only once. */
function isDelivered(cell: Cell, mark: Mark): boolean {
  const last = cell.pages.at(-1);
  const hasPage =
    mark.keepsFeedback || (last === mark.page?.name && (last === undefined || cell.pages.at(-2) !== last));
  return cell.points === mark.points && hasPage && !isPenalizedTwice(cell, mark) && !cell.hasOldPenalty;
}

/** Decides for each student, and holds those whose grade depends on a teammate's cell. */
export function planUpload(cells: readonly Cell[], upload: Upload): Decision[] {
  const decisions = cells.map((cell) => decide(cell, upload));
  const submissionOf = ({ cell }: Decision): string | undefined => upload.results.get(cell.user)?.submission;
  const stale = new Set(decisions.filter((decision) => "isStale" in decision).map(submissionOf));
  const groups = Map.groupBy(decisions, ({ cell }) => cell.group);
  return decisions.map((decision): Decision => {
    const { cell } = decision;
    if (decision.kind !== "send") return decision;
    // A team gets the latest deadline of its members.
    if (submissionOf(decision) !== undefined && stale.has(submissionOf(decision)))
      return { cell, kind: "held", why: `has a teammate whose facts have changed${keeping(cell)}`, isStale: true };
    const isSafe =
      cell.group === undefined || groups.get(cell.group)!.every((each) => mayShare(each, decision.mark, cell));
    return isSafe
      ? decision
      : { cell, kind: "held", why: `doesn't get ${decision.mark.points ?? "a change"}: ${ONE_GRADE}` };
  });
}

export const ONE_GRADE =
  'Canvas gives the whole group one grade, so edit the assignment, and turn on "Assign Grades to Each Student Individually"';

/**
 * Whether it is harmless that sending `mark` for `cell` also writes it for this teammate. The platform skips an excused
 * teammate, unless the write also waives the late policy, which would end her excuse.
 */
function mayShare(teammate: Decision, mark: Mark, cell: Cell): boolean {
  if (teammate.cell.isExcused) return !isPenalizedTwice(cell, mark);
  if (teammate.kind === "no submission") return mark.points === undefined && teammate.cell.points === undefined;
  return "mark" in teammate && teammate.mark.points === mark.points;
}
