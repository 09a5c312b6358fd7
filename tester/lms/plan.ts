/**
 * Decides what `raftlab upload` does for each student, by comparing her cell (her current state in Canvas or Moodle)
 * with her mark (the points and report page that she should get). The same rule makes the plan, guards each write, and
 * confirms it.
 *
 * It fills cells that nobody has graded, and raises this folder's own grades. Any other change needs the instructor's
 * consent, because the kit can't know why a grade is what it is. For the same reason, missing work gets no grade.
 */
import type { Facts } from "../grade/platforms/downloaded/class-file";
import { factsOf, findChangedLateness, findChangedWork } from "./facts";
import type { Grader, SentLog } from "./sent-log";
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
  /** The word that names her in the adjustments. Absent if the folder doesn't list her. */
  handle?: string | undefined;
  /** Her deadline in this grading. */
  dueMs?: number | undefined;
}

/** What the decisions need, beside a cell. */
export interface Upload {
  assignment: Assignment;
  /** By user. */
  results: ReadonlyMap<string, Result>;
  log: SentLog;
  /** The graded folder's table of adjustments, if it has one. */
  adjustmentsFile?: string | undefined;
  /** By user, the points that the instructor has agreed to replace. */
  consents?: ReadonlyMap<string, number | undefined>;
}

/** Why a write needs the instructor's consent. With `penalty`, the platform may lower what it is sent. */
type Objection = "lower" | "penalty" | "another folder" | "person";

/** What the upload does for one student. */
export type Decision = { cell: Cell } &
  /** `same`: the platform already has her mark. */
  (
    | { kind: "send" | "same"; mark: Mark; objection?: Objection | undefined }
    | { kind: "needs consent"; mark: Mark; objection: Objection }
    | { kind: "no submission" }
    /** `left`: the student is left alone for good. `held`: her grade waits until the instructor has done something. */
    | { kind: "left" | "held"; why: string; isStale?: true }
  );

export function isHeld({ kind }: Decision): boolean {
  return kind === "held" || kind === "needs consent";
}

/** Whether an answer to the plan's list is consent enough. A person's grade needs `--replace`. */
export function isAskable(decision: Decision): boolean {
  return decision.kind === "needs consent" && decision.objection !== "person";
}

/** Returns the points that a new grade would replace. Those without a grader come from a policy for missing work. */
export function standingPoints({ points, formerPoints, counted }: Cell): number | undefined {
  return points ?? formerPoints ?? counted;
}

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
  const grader = upload.log.graderOf(cell, upload.assignment.maximum);
  return mark === undefined ? decideWithoutGrade(cell, grader) : decideOnMark(cell, mark, grader, upload);
}

/** A fact that the folder hasn't recorded counts as unchanged. */
function recordOf(cell: Cell, { results }: Upload): Facts {
  const facts = results.get(cell.user)?.facts;
  return facts && "team" in facts ? facts : factsOf(cell);
}

function decideWithoutGrade(cell: Cell, grader: Grader): Decision {
  if (cell.points !== 0 && grader === "this folder")
    return { cell, kind: "held", why: `has lost the grade: remove the ${cell.points} by hand` };
  if (cell.version === "" && !cell.isOutsider) return { cell, kind: "no submission" };
  return { cell, kind: "left", why: `isn't known as an author of the team's work${keeping(cell)}: see --match` };
}

function decideOnMark(cell: Cell, wanted: Mark, grader: Grader, upload: Upload): Decision {
  const mark = { ...wanted, keepsFeedback: cell.pageWaitsUntil !== undefined };
  const isAgreed = hasConsent(cell, mark, upload);
  // A new page would make another folder's grade this one's, which could then raise it unasked.
  const isOthers = grader === "another folder" && cell.points === mark.points && !isAgreed;
  if (isOthers || isDelivered(cell, mark)) return { cell, kind: "same", mark };
  const objection = findObjection(cell, mark, grader, upload.log);
  if (objection === "person" && !isAgreed && upload.log.isKept(cell, mark))
    return { cell, kind: "left", why: `was graded by hand${keeping(cell)}. --replace would send ${mark.points}` };
  const obstacle = whyRefused(cell, mark, upload.assignment);
  if (obstacle !== undefined) return { cell, kind: "held", why: `doesn't get ${mark.points}: ${obstacle}` };
  return objection === undefined || isAgreed
    ? { cell, kind: "send", mark, objection }
    : { cell, kind: "needs consent", mark, objection };
}

/** Consent also covers the page that follows the new points. */
function hasConsent({ user, points }: Cell, mark: Mark, { consents }: Upload): boolean {
  return consents?.has(user) === true && [consents.get(user), mark.points].includes(points);
}

function findObjection(cell: Cell, mark: Mark, grader: Grader, log: SentLog): Objection | undefined {
  if (cell.points !== mark.points && (grader === "person" || grader === "another folder")) return grader;
  const standing = standingPoints(cell) ?? 0;
  if (mark.points < standing) return "lower";
  if (standing === 0 || !cell.isPenalized || mark.isFinal) return undefined;
  const { version, penalizedFromMs = Infinity } = log.lastOf(cell.user) ?? {};
  return version === cell.version && penalizedFromMs <= (cell.dueMs ?? 0) ? undefined : "penalty";
}

function whyRefused(cell: Cell, mark: Mark, assignment: Assignment): string | undefined {
  if (cell.closed !== undefined) return cell.closed;
  if (isPenalizedTwice(cell, mark) && assignment.howToEndPenalty)
    return `the platform would add its late penalty to yours, so ${assignment.howToEndPenalty}`;
  if (mark.points === cell.points) return undefined;
  if (cell.isLocked)
    return `the gradebook has locked or overridden the grade${cell.points === undefined ? "" : ` at ${cell.points}`}`;
  if (mark.keepsFeedback && cell.pages.length > 0)
    return `the old page can't be replaced until ${cell.pageWaitsUntil}. Then upload again`;
  return undefined;
}

export function isPenalizedTwice(cell: Cell, { points, isFinal }: Mark): boolean {
  return cell.isPenalized && isFinal && points !== 0;
}

/** Whether the platform has the mark's points with no second penalty, and its page as the newest and only once. */
function isDelivered(cell: Cell, mark: Mark): boolean {
  const { name } = mark.page;
  const hasPage = mark.keepsFeedback || (cell.pages.at(-1) === name && cell.pages.at(-2) !== name);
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
    if (decision.kind !== "send" && decision.kind !== "needs consent") return decision;
    // A team gets the latest deadline of its members.
    if (submissionOf(decision) !== undefined && stale.has(submissionOf(decision)))
      return { cell, kind: "held", why: `has a teammate whose facts have changed${keeping(cell)}`, isStale: true };
    const group = cell.group === undefined ? [] : groups.get(cell.group)!;
    const waits = (each: Decision): boolean => decision.kind === "send" && each.kind === "needs consent";
    const isSafe = group.every((each) => !waits(each) && mayShare(each, decision.mark, cell));
    return isSafe ? decision : { cell, kind: "held", why: `doesn't get ${decision.mark.points}: ${ONE_GRADE}` };
  });
}

export const ONE_GRADE =
  'Canvas gives the whole group one grade, so edit the assignment, and turn on "Assign Grades to Each Student Individually"';

/**
 * Whether it is harmless that sending `mark` for `cell` also writes it, with its page, for this teammate. The platform
 * skips an excused teammate, unless the write also waives the late policy, which would end her excuse.
 */
function mayShare(teammate: Decision, mark: Mark, cell: Cell): boolean {
  if (teammate.cell.isExcused) return !isPenalizedTwice(cell, mark);
  return "mark" in teammate && teammate.mark.page.name === mark.page.name;
}
