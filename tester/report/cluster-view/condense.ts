/**
 * Bounds the event list of a live cluster that has run for hours. It drops old events, except those that the cluster
 * view needs to draw the current state.
 */
import type { TraceEvent } from "../../engine/trace/event";

/** For each kind of event, how many old events to keep per node. Kinds that aren't listed have no lasting effect. */
const RETAINED_PER_NODE: { readonly [K in TraceEvent["kind"]]?: number } = {
  boot: 1,
  crash: 1,
  pause: 1,
  resume: 1,
  state: 20,
  apply: 40,
  snapshot: 1,
  applySnapshot: 1,
  invoke: 1,
  ok: 1,
  fault: 500,
};

/** Returns the last `recentCount` events, preceded by the older events that may still have an effect. */
export function condense(events: readonly TraceEvent[], recentCount: number): TraceEvent[] {
  const firstRecent = Math.max(0, events.length - recentCount);
  const counts = new Map<string, number>();
  const retained: TraceEvent[] = [];
  for (const event of events.slice(0, firstRecent).reverse()) {
    const key = "server" in event ? `${event.kind} ${event.server}` : event.kind;
    const count = counts.get(key) ?? 0;
    if (count >= (RETAINED_PER_NODE[event.kind] ?? 0)) continue;
    retained.push(event);
    // The loop goes back in time. A heal undoes the earlier cuts, so an infinite count drops every fault before it.
    counts.set(key, event.kind === "fault" && event.verb === "heal" ? Infinity : count + 1);
  }
  return [...retained.reverse(), ...events.slice(firstRecent)];
}
