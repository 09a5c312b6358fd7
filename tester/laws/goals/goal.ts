/**
 * A goal is what a test must set up in order to test anything, such as "a voter restarts, and another
 * candidate of the same term asks it". This file defines goals, and checks which of them a finished run has reached.
 *
 * A goal is read from the trace, and not from the scenario's own marks. Marks share the scenario's assumptions, and a
 * later round can reach a mark that the important round missed.
 */
import type { RunView } from "./run-view";

/**
 * What a test aims for. Missing it costs no points: the test tries another seed, and then says "not
 * exercised".
 */
export interface Goal {
  /** The goal as a clause: `a voter restarts, and another candidate of the same term asks it`. */
  name: string;
  isReached(run: RunView): boolean;
  /**
   * Whether the goal can be reached in this program at all. A goal about snapshots in chunks needs a program that has
   * them.
   */
  appliesTo?(run: RunView): boolean;
}

/** Whether a run reached a goal that applies to its program. */
export interface GoalResult {
  name: string;
  isReached: boolean;
  /** What the goal threw, if it did. */
  error?: string | undefined;
}

export const GOALS_MAX = 1_000;
export const GOAL_CHARS_MAX = 300;

/**
 * Defines a goal.
 *
 * @param isReached reads the finished run. Without it, the goal is that the scenario records a mark of this name (with
 *   `cluster.reach` or `cluster.mark`), and never records it as missed.
 */
export function goal(name: string, isReached?: Goal["isReached"], appliesTo?: Goal["appliesTo"]): Goal {
  const isMarked = ({ marks }: RunView): boolean => marks.some((mark) => mark.name === name && mark.missed === 0);
  return { name, isReached: isReached ?? isMarked, ...(appliesTo && { appliesTo }) };
}

/**
 * Returns undefined if the goal doesn't apply. A goal that throws counts as missed, so that an unusual program still
 * gets its grade.
 */
function evaluateGoal(target: Goal, run: RunView): GoalResult | undefined {
  const name = target.name.slice(0, GOAL_CHARS_MAX);
  try {
    const isReached = Boolean(target.isReached(run));
    return isReached || (target.appliesTo?.(run) ?? true) ? { name, isReached } : undefined;
  } catch (error) {
    return { name, isReached: false, error: String(error).slice(0, GOAL_CHARS_MAX) };
  }
}

export function reaches(run: RunView, target: Goal): boolean {
  return evaluateGoal(target, run)?.isReached === true;
}

export function evaluateGoals(goals: readonly Goal[], run: RunView): GoalResult[] {
  return goals.slice(0, GOALS_MAX).flatMap((each) => evaluateGoal(each, run) ?? []);
}

/** Returns each goal once. It counts as reached if any of the results says so. */
export function mergeGoals(results: readonly GoalResult[]): GoalResult[] {
  const merged = new Map<string, boolean>();
  for (const { name, isReached } of results) merged.set(name, isReached || merged.get(name) === true);
  return [...merged].map(([name, isReached]) => ({ name, isReached }));
}

export function missedGoals(results: readonly GoalResult[]): string[] {
  return mergeGoals(results).flatMap(({ name, isReached }) => (isReached ? [] : [name]));
}
