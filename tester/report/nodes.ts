import type { NodeId, TraceEvent } from "../engine/trace/index";

/** Returns a run's servers, followed by the clerks. */
export function nodesIn(events: readonly TraceEvent[], servers: number): NodeId[] {
  const length = events.reduce(
    (most, event) => (event.kind === "boot" ? Math.max(most, event.server + 1) : most),
    servers,
  );
  return Array.from({ length }, (_, node) => node);
}
