/**
 * Finds which servers the tester's faults had taken out of the cluster (crashed, paused or cut off) at
 * a given event of the trace.
 */
import { Links } from "../engine/net/links";
import type { EventOf, NodeId, TraceEvent } from "../engine/trace/event";

/** A "disconnected" server can reach no other. A "partitioned" one can't reach the server from which we look. */
export type Absence = "down" | "paused" | "killed" | "disconnected" | "partitioned";

const STATE_AFTER: Partial<Record<TraceEvent["kind"], Absence | "running">> = {
  boot: "running",
  resume: "running",
  crash: "down",
  pause: "paused",
  kill: "killed",
};

/** Returns the absence of each server that can't talk to `from` at event `n`, in the servers' order. */
export function absencesAt(events: readonly TraceEvent[], n: number, from: NodeId): Map<NodeId, Absence> {
  const run = events[0] as EventOf<"run">;
  const links = new Links();
  const states = new Map<NodeId, Absence | "running">();
  for (const event of events.slice(0, n + 1)) {
    if (event.kind === "fault") links.apply(event);
    else if ("server" in event && event.server < run.servers)
      states.set(event.server, STATE_AFTER[event.kind] ?? states.get(event.server) ?? "running");
  }
  // If `from` itself is disconnected, only it is reported as cut off, not every server that it can't reach.
  const isAlone = links.isDisconnected(from);
  const absences = new Map<NodeId, Absence>();
  for (const [id, state] of [...states].sort(([a], [b]) => a - b)) {
    if (state !== "running") absences.set(id, state);
    else if (links.isDisconnected(id)) absences.set(id, "disconnected");
    else if (!isAlone && !(links.isOpen(from, id) && links.isOpen(id, from))) absences.set(id, "partitioned");
  }
  return absences;
}

/**
 * Returns the number of the last event at or before a violation's time. That isn't always `n`: the clients' history is
 * checked when the run ends, which may be long after the violation.
 */
export function eventOfViolation(events: readonly TraceEvent[], { n, atUs }: { n: number; atUs: number }): number {
  return events.findLastIndex((event) => event.n <= n && event.atUs <= atUs);
}
