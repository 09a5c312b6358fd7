/** Finds the timers that a server has set, but that have neither fired nor been cleared. */
import type { EventOf, NodeId, TraceEvent } from "../engine/trace/event";

/** Returns a server's timers that are pending before event `n`, or else at the end of the events. */
export function pendingTimers(events: readonly TraceEvent[], id: NodeId, n = Infinity): EventOf<"arm">[] {
  const pending = new Map<number, EventOf<"arm">>();
  for (const event of events.slice(0, n)) {
    if (!("server" in event) || event.server !== id) continue;
    if (event.kind === "boot") pending.clear();
    if (event.kind === "arm") pending.set(event.timer, event);
    if (event.kind === "disarm" || event.kind === "fire") pending.delete(event.timer);
  }
  return [...pending.values()];
}
