import { canonical } from "../engine/trace/canonical";
import type { NodeId, TraceEvent } from "../engine/trace/event";

/** The indices that leaders have given to a command, in the order in which they did: usually one. */
export function placesOf(command: string, events: readonly TraceEvent[]): number[] {
  const wanted = new Set<NodeId>();
  return events.flatMap((event) => {
    if (event.kind === "start" && canonical(event.command) === canonical(command)) wanted.add(event.server);
    if (event.kind !== "started" || !wanted.delete(event.server) || !event.isLeader) return [];
    return [event.index];
  });
}

/** Whether a service above the protocol had made a snapshot up to an index, and no further. */
export function hasSnapshotAt(index: number, events: readonly TraceEvent[]): boolean {
  return events.some((event) => event.kind === "snapshot" && event.index === index);
}
