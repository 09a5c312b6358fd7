/**
 * Chooses the class's deadline for a download. It is the assignment's, or else the course's, and a typed `--due` only
 * moves it later. students/listed-facts.ts does the same for each student's own deadline.
 */
import type { RememberedOptions } from "../folder/memory-file";
import { followedSettings, type TypedOptions } from "../folder/saved-options";
import { pickChoices } from "../options";
import type { Assignment } from "../platforms/platform";
import { withSettings } from "../rules";
import type { LateRule } from "../time/deadline";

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
  if (listed === undefined || isDueTyped) return { typed, assignment: listed && { ...listed, isDueTyped }, isDueTyped };
  // An assignment may have deadlines only for its sections. If the course has none either, the commonest stands in.
  const hasCourseDeadline = (): boolean =>
    withSettings({ ...pickChoices(memory?.choices ?? {}, ["labs"]), ...typed }).due !== undefined;
  const dueMs = listed.dueMs ?? (hasCourseDeadline() ? undefined : listed.commonestDueMs);
  const assignment = { ...listed, dueMs };
  if (dueMs !== undefined) return { typed: { ...typed, due: new Date(dueMs).toISOString() }, assignment, isDueTyped };
  return { typed: saved === undefined ? typed : { ...typed, forget: [...forget, "due"] }, assignment, isDueTyped };
}

/** A saved deadline that differs from the last download's can only be the instructor's. */
function wasTyped(saved: string, last: Assignment | undefined): boolean {
  return last?.isDueTyped === true || Date.parse(saved) !== last?.dueMs;
}

/** Returns the rule with the assignment's deadline, if that is later. */
export function notBeforeAssignment(rule: LateRule, assignment: Assignment | undefined): LateRule {
  return assignment?.dueMs === undefined ? rule : { ...rule, dueMs: Math.max(rule.dueMs ?? 0, assignment.dueMs) };
}
