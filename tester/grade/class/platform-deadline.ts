/**
 * Chooses the class's deadline. It is the downloaded assignment's, or else the course's, and a typed `--due` only moves
 * it later. students/listed-facts.ts does the same for each student's own deadline.
 */
import type { RememberedOptions } from "../folder/memory-file";
import { followedSettings, reusedChoices, type TypedOptions } from "../folder/saved-options";
import { pickChoices, type Choices } from "../options";
import type { Assignment } from "../platforms/platform";
import { withSettings } from "../rules";
import type { LateRule } from "../time/deadline";
import { parseDeadline } from "../time/parse-date";
import { zoneNamed } from "../time/zone";

export interface DeadlineChoice<T> {
  typed: T;
  /** Its deadline is set if the platform decides who has one. */
  assignment: Assignment | undefined;
  /** Whether the options' deadline is one that the instructor gave, in this command or an earlier one. */
  isDueTyped: boolean;
}

/**
 * Gives the options the download's deadline, unless the instructor has given one. If it changes, the saved copy
 * follows.
 */
export function withPlatformsDeadline<T extends TypedOptions>(
  typed: T,
  listed: Assignment | undefined,
  memory: RememberedOptions | undefined,
): DeadlineChoice<T> {
  const { due, forget = [] } = typed;
  const saved = [...forget, ...followedSettings(memory)].includes("due") ? undefined : memory?.choices.due;
  const isDueTyped = due !== undefined || (saved !== undefined && wasTyped(saved, memory?.assignment));
  if (listed === undefined || isDueTyped)
    return {
      typed: notBeforeCourse(typed, listed, memory),
      assignment: listed && { ...listed, isDueTyped },
      isDueTyped,
    };
  // An assignment may have deadlines only for its sections. If the course has none either, the commonest stands in.
  const dueMs = listed.dueMs ?? (courseDeadline(typed, memory).due === undefined ? listed.commonestDueMs : undefined);
  const assignment = { ...listed, dueMs };
  if (dueMs !== undefined) return { typed: { ...typed, due: new Date(dueMs).toISOString() }, assignment, isDueTyped };
  return { typed: saved === undefined ? typed : { ...typed, forget: [...forget, "due"] }, assignment, isDueTyped };
}

/** Returns the settings' deadline for the graded lab parts, and how to read a time. */
function courseDeadline(typed: TypedOptions, memory: RememberedOptions | undefined): Choices {
  const chosen = { ...(memory && reusedChoices(memory, typed, typed.forget ?? [])), ...pickChoices(typed) };
  return withSettings(pickChoices(chosen, ["labs", "hunt", "timeZone", "dateOrder"]));
}

/**
 * Replaces a typed deadline that is before the course's, unless the platform's counts. A saved one stays, because the
 * settings may be those of a later term by now.
 */
function notBeforeCourse<T extends TypedOptions>(
  typed: T,
  listed: Assignment | undefined,
  memory: RememberedOptions | undefined,
): T {
  if (typed.due === undefined || listed?.dueMs !== undefined) return typed;
  const { due = typed.due, timeZone, dateOrder } = courseDeadline(typed, memory);
  const msOf = (time: string): number => parseDeadline(time, { zone: zoneNamed(timeZone), dateOrder }) ?? NaN;
  return msOf(typed.due) < msOf(due) ? { ...typed, due } : typed;
}

/** A saved deadline that differs from the last download's can only be the instructor's. */
function wasTyped(saved: string, last: Assignment | undefined): boolean {
  return last?.isDueTyped === true || Date.parse(saved) !== last?.dueMs;
}

/** Returns the rule with the assignment's deadline, if that is later. */
export function notBeforeAssignment(rule: LateRule, assignment: Assignment | undefined): LateRule {
  return assignment?.dueMs === undefined ? rule : { ...rule, dueMs: Math.max(rule.dueMs ?? 0, assignment.dueMs) };
}
