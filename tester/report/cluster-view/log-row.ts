/** Works out a server's row in the cluster view's picture of the logs. */
import type { ObservedEntry, ObservedState } from "../../explain/server-state";
import type { Applied } from "./applied";
import type { RunAnimation } from "./run-animation";

export interface LogRow {
  /** True if the program's log is unreadable, so that the row shows the applied entries instead. */
  isApplied: boolean;
  /** True if the row comes from the server's messages or saves, so that its real log may differ. */
  isInferred?: true | undefined;
  /** The last index in the snapshot, the last committed index, and the last index of the log. */
  snapshot: number;
  committed: number;
  last: number;
  knownAt(index: number): ObservedEntry | undefined;
}

/** Whether a server has applied more entries than its inferred log holds. If so, no inferred log can be trusted. */
export function isInferenceWrong(animation: RunAnimation, place: number): boolean {
  return animation.states.at(place).some(({ isUp, log: { value, isInferred } }, id) => {
    const { last, snapshot } = animation.applied.at(id, place);
    return isUp && isInferred && value !== undefined && last > Math.max(snapshot, value.first + value.length - 1);
  });
}

/**
 * Returns a server's row in the picture of the logs. If its log is unreadable or can't be trusted, the row is built
 * from the entries that it has applied.
 */
export function buildLogRow(
  animation: RunAnimation,
  applied: Applied,
  state: ObservedState,
  isInferenceWrong: boolean,
): LogRow {
  const committed = Math.max(state.commitIndex.value ?? 0, applied.last);
  const appliedAt = (index: number) => (index <= applied.last ? applied.entries.get(index) : undefined);
  const { value: log, isInferred } = state.log;
  // If the program keeps its snapshot's index in a field that we don't know, the rest of its log seems to begin at 1.
  const isShifted = applied.hasSnapshot && log?.first === 1 && log.length < applied.last;
  if (log === undefined || isShifted || (isInferred && isInferenceWrong)) {
    const end = animation.picture.endOf?.(state);
    const last = Math.max(applied.last, applied.snapshot, end ?? 0);
    return { isApplied: end === undefined, snapshot: applied.snapshot, committed, last, knownAt: appliedAt };
  }
  const { first, length, entries } = log;
  const snapshot = isInferred ? applied.snapshot : first - 1;
  const last = Math.max(snapshot, first + length - 1);
  const knownAt = (index: number) => entries[index - first] ?? appliedAt(index);
  return { isApplied: false, isInferred, snapshot, committed, last, knownAt };
}
