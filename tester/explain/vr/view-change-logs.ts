/**
 * For the diagnosis of Viewstamped Replication, works out which log a new primary must choose, given the DoViewChange
 * messages for its view.
 */
import type { NodeId } from "../../engine/trace/event";

export interface DescribedLog {
  lastNormalView: number;
  opNumber: number;
  commitNumber: number;
}

/**
 * The log of each replica. It is undefined if it can't be read, or if the replica sent two different logs for one view.
 */
export type DescribedLogs = ReadonlyMap<NodeId, DescribedLog | undefined>;

/** Sorts logs best first: by highest last normal view, then by length (§4.2 step 3). */
function byRank(a: DescribedLog, b: DescribedLog): number {
  return b.lastNormalView - a.lastNormalView || b.opNumber - a.opNumber;
}

/**
 * If the new primary's choice of log can't be correct, returns a better log that it ignored. A primary may choose among
 * any f + 1 logs, and one of them may be its own log, which no message shows.
 *
 * @param normalAtMost an upper bound on the last normal view of the primary's own log
 * @param opNumber the end of the log that the primary chose
 */
export function findIgnoredBetterLog(
  logs: DescribedLogs,
  others: number,
  normalAtMost: number,
  opNumber: number,
): DescribedLog | undefined {
  const ranked = [...logs.values()].filter((log) => log !== undefined).sort(byRank);
  if (ranked.length < logs.size || ranked.length < others || others === 0) return undefined;
  // Even if the primary used only the `others` worst logs that it received, its choice must be at least as good as the
  // best of those.
  const worst = ranked[ranked.length - others];
  const mayBeOwn = byRank({ ...worst, lastNormalView: normalAtMost, opNumber }, worst) <= 0;
  const wasReceived = ranked.some((log) => log.opNumber === opNumber && byRank(log, worst) <= 0);
  return mayBeOwn || wasReceived ? undefined : worst;
}
