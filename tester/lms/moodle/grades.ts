/** Works out a student's grade in a Moodle assignment from the three places that may have it, and who can see it. */
import * as z from "zod";
import { idSchema } from "../connection";
import { parsePageName } from "../page-name";
import type { Cell, Unseen } from "../service";
import { isMade, parseAttempts, pointsSchema, type MoodleAttempt, type Status } from "./attempts";
import { GRANT_MANUALLY, isBlind, reopensAttempts, type Settings } from "./settings";

export const RELEASED = "released";
export const IN_REVIEW = "inreview";
const NAMES_REVEALED = 'you choose "Reveal student identities"';

const itemSchema = z.object({
  itemmodule: z.string().nullish(),
  iteminstance: z.number().nullish(),
  graderaw: z.number().nullish(),
  gradeishidden: z.boolean().nullish(),
  gradeislocked: z.boolean().nullish(),
  gradeisoverridden: z.boolean().nullish(),
});

export const gradebookSchema = z.object({ usergrades: z.array(z.object({ gradeitems: z.array(itemSchema) })) });

/** Its grader is -1 until someone saves it. */
const savedGradeSchema = z.object({
  userid: idSchema,
  grade: pointsSchema,
  grader: z.number(),
  timemodified: z.number(),
});

export const gradesSchema = z.object({ assignments: z.array(z.object({ grades: z.array(savedGradeSchema) })) });

export type SavedGrade = z.infer<typeof savedGradeSchema>;

export interface GradeReading {
  status: Status;
  dueMs: number | undefined;
  /** Her entry in the gradebook. */
  item: z.infer<typeof itemSchema> | undefined;
  /** Her newest attempt's grade, if the gradebook may lack it. */
  saved?: SavedGrade | undefined;
}

type CellGrade = Pick<Cell, "points" | "counted" | "pages" | "isPenalized"> & Partial<Cell>;

export function isUnreleased({ markingworkflow }: Settings, { lastattempt }: Status): boolean {
  return markingworkflow === 1 && lastattempt?.gradingstatus !== RELEASED;
}

/** Whether her state in the marking workflow is one in which Moodle may keep her grade. */
export function isFrozen({ markingworkflow }: Settings, { lastattempt }: Status): boolean {
  return markingworkflow === 1 && ["readyforrelease", RELEASED].includes(lastattempt?.gradingstatus ?? "");
}

export function gradeOf(settings: Settings, reading: GradeReading): CellGrade {
  const { status, item = {}, dueMs = Infinity } = reading;
  const attempts = parseAttempts(status, settings.teamsubmission === 1);
  const last = attempts.at(-1)!;
  const isLocked = [item.gradeislocked, item.gradeisoverridden].includes(true);
  const counted = item.graderaw ?? undefined;
  const points = isLocked ? counted : enteredPoints(settings, reading, attempts);
  const unseen = unseenOf(settings, reading, points);
  const isPenalized = settings.gradepenalty === 1 && isMade(last) && last.changedAtMs > dueMs;
  const pages = attempts.flatMap(({ feedbackFiles }) => feedbackFiles.map(({ name }) => name));
  return {
    points,
    formerPoints: last.feedbackFiles.some(({ name }) => parsePageName(name)) ? undefined : lastPointsIn(attempts),
    counted,
    pages: pages.filter((name) => parsePageName(name)).slice(-1),
    isLocked,
    ...stageOf(settings, status),
    takesOneWrite: reopensAttempts(settings) && !isFrozen(settings, status),
    closed: unseen?.hasPoints
      ? "Moodle doesn't show the grade that it would replace"
      : whyAttemptIsLost(settings, last),
    hiddenUntil: whenVisible(settings, reading),
    pageWaitsUntil: isBlind(settings) ? NAMES_REVEALED : undefined,
    unseen,
    isPenalized: isPenalized && !isLocked,
    hasOldPenalty: !isPenalized && showsPenalty(status),
  };
}

function stageOf(settings: Settings, status: Status): Pick<Cell, "frozenStage" | "isInReview"> {
  const stage = status.lastattempt?.gradingstatus;
  return isFrozen(settings, status) ? { frozenStage: stage } : { isInReview: stage === IN_REVIEW };
}

function showsPenalty({ feedback }: Status): boolean {
  return feedback?.gradefordisplay?.includes("penalty-indicator") === true;
}

function lastPointsIn(attempts: readonly MoodleAttempt[]): number | undefined {
  return attempts.findLast(({ points }) => points !== undefined)?.points;
}

function enteredPoints(
  settings: Settings,
  { item, saved }: GradeReading,
  attempts: MoodleAttempt[],
): number | undefined {
  // An earlier attempt's grade counts as long as the gradebook has it, or would have it.
  const isCounted = typeof item?.graderaw === "number" || isBlind(settings);
  const earlier = isCounted ? lastPointsIn(attempts) : undefined;
  return attempts.at(-1)!.points ?? saved?.grade ?? earlier;
}

/** Even a teacher gets no unreleased feedback, and no hidden grade of a member of a team that has never submitted. */
function unseenOf(settings: Settings, { status, saved }: GradeReading, points: number | undefined): Unseen | undefined {
  const isHidden = isUnreleased(settings, status) || isBlind(settings);
  const hasPoints = isHidden && points === undefined && status.lastattempt?.graded === true;
  const stamp = saved && saved.grader > 0 ? `${saved.grader} ${saved.timemodified}` : hasPoints ? "graded" : "";
  return isUnreleased(settings, status) || hasPoints ? { stamp, hasPoints } : undefined;
}

function whenVisible(settings: Settings, { status, item }: GradeReading): string | undefined {
  if (isUnreleased(settings, status)) return "you release the grades";
  if (isBlind(settings) && !settings.markinganonymous) return NAMES_REVEALED;
  return item?.gradeishidden || settings.visible === 0 ? "you show the assignment and its grades" : undefined;
}

/**
 * Returns why a grade must not be saved for this attempt, or undefined if it may be. Only a grade for the newest
 * attempt reaches the gradebook. If that attempt is still unused, grading it would use it up and open another one.
 */
function whyAttemptIsLost(settings: Settings, last: MoodleAttempt): string | undefined {
  const isLost = reopensAttempts(settings) && !isMade(last) && last.number + 1 < settings.maxattempts;
  return isLost ? `a new grade would cost an unused attempt, so ${GRANT_MANUALLY}` : undefined;
}
