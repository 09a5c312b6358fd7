/** Tells a scenario that stumbles over what a program did from a scenario that has an error of its own. */
import type { ClusterEngine } from "../engine/cluster/cluster";
import { NotOwed } from "../engine/cluster/demands";
import { ENDS_EARLY } from "../laws/shows-its-point";

/** The mark that a run misses if its scenario stumbles. */
export const COMES_TO_ITS_END = "the scenario comes to its end";

/** So much of an error's message goes into the trace. */
const MESSAGE_CHARS_MAX = 200;

/**
 * A scenario that throws after the program has left its path ends there, and the laws judge what has happened so far. This
 * notes that in the trace and in the marks.
 * @returns false if nothing points at the program: then the error is the scenario's
 */
export function excuses(cluster: ClusterEngine, error: unknown): boolean {
  const missed = cluster.marks.all.filter((mark) => mark.missed > 0).at(-1);
  if (missed === undefined && !cluster.hasJustMissed && !(error instanceof NotOwed)) return false;
  const message = (error instanceof Error ? error.message : String(error)).slice(0, MESSAGE_CHARS_MAX);
  const after = missed === undefined ? "" : ` after it missed "${missed.name}"`;
  cluster.step(`${ENDS_EARLY}${after}: ${message}`);
  cluster.mark(COMES_TO_ITS_END, false);
  return true;
}
