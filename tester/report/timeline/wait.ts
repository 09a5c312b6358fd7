/**
 * Measures how long the tester or a clerk waited in a run that failed for lack of progress. The timeline uses this
 * length to scale its quiet periods.
 */
import type { DemandName, TraceEvent } from "../../engine/trace/event";
import { operationsIn } from "../clerk-operations";

/**
 * The demands (kinds of progress that a test requires) that fail by timing out. A quiet period is suspicious only if it
 * precedes one of these failures.
 */
const TIMEOUTS: readonly DemandName[] = ["leader", "same-term", "agreement", "operation", "longest-wait", "recovery"];

/** Returns how long a clerk or the tester waited, or undefined if the run didn't fail for taking too long. */
export function measureFailedWaitUs(events: readonly TraceEvent[]): number | undefined {
  const last = events.at(-1);
  if (last?.kind !== "unmet") return undefined;
  // An open operation lasts until the end.
  const operations = operationsIn(events)
    .map(({ invoke, ok }) => (ok ?? last).atUs - invoke.atUs)
    .sort((a, b) => a - b);
  // If the operations were too slow, use their median duration. Here and below, a length of 0 is no scale, so it
  // becomes undefined.
  if (last.demand === "operation-speed") return operations.at(operations.length >> 1) || undefined;
  if (!TIMEOUTS.includes(last.demand)) return undefined;
  const sinceUs = events.findLast(({ kind }) => kind === "apply" || kind === "fault" || kind === "step")?.atUs ?? 0;
  return Math.max(last.atUs - sinceUs, operations.at(-1) ?? 0) || undefined;
}
