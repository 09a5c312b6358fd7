import { nodeOf } from "../engine/trace/turns";
import type { NodeId, TraceEvent } from "../engine/trace/event";

/** Returns a run's servers, followed by the clerks. The events may start after a clerk's boot. */
export function nodesIn(events: readonly TraceEvent[], servers: number): NodeId[] {
  const length = events.reduce((most, event) => Math.max(most, nodeOf(event) + 1), servers);
  return Array.from({ length }, (_, node) => node);
}
