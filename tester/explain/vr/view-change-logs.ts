/** What the DoViewChange messages of one view oblige its primary to. */
import type { NodeId } from "../../engine/trace/event";

/** A log as its replica describes it. */
export interface ToldLog {
  lastNormalView: number;
  opNumber: number;
  commitNumber: number;
}

/** By replica; `undefined` where one can't be read, or has told two things for one view. */
export type ToldLogs = ReadonlyMap<NodeId, ToldLog | undefined>;

/** Among those of the latest last normal view the longest comes first (§4.2 step 3). */
function byRank(a: ToldLog, b: ToldLog): number {
  return b.lastNormalView - a.lastNormalView || b.opNumber - a.opNumber;
}

/**
 * The log that a new primary has passed over, if its new log can't be the right one. It may begin with the first f + 1 logs,
 * and its own, which nobody sees, may be one of them.
 * @param normalAtMost no view after this one can be the last normal view of its own log
 * @param opNumber where the log ends with which it begins
 */
export function passedOver(
  logs: ToldLogs,
  others: number,
  normalAtMost: number,
  opNumber: number,
): (ToldLog & { from: NodeId }) | undefined {
  const ranked = [...logs].flatMap(([from, log]) => (log === undefined ? [] : { from, ...log })).sort(byRank);
  if (ranked.length < logs.size || ranked.length < others || others === 0) return undefined;
  const worst = ranked[ranked.length - others];
  const mayBeOwn = byRank({ ...worst, lastNormalView: normalAtMost, opNumber }, worst) <= 0;
  const isTold = ranked.some((log) => log.opNumber === opNumber && byRank(log, worst) <= 0);
  return mayBeOwn || isTold ? undefined : worst;
}
