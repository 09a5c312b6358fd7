/**
 * Tells a failure report which servers the tester's faults had taken out of the cluster (crashed, paused or cut off) at
 * a given event of the trace.
 */
import { listed } from "../base/text/shown";
import { Links } from "../engine/net/links";
import { nameIn, nameOf, type EventOf, type NodeId, type TraceEvent } from "../engine/trace/event";

/** How a server is absent after each kind of event. `""` means that it is running. */
const ABSENCE_AFTER: Partial<Record<TraceEvent["kind"], string>> = {
  boot: "",
  resume: "",
  crash: "down",
  pause: "paused",
  kill: "killed",
};

/** Returns a state such as `paused` for each server that can't talk to `from` at event `n`, in the servers' order. */
export function absencesAt(events: readonly TraceEvent[], n: number, from: NodeId): Map<NodeId, string> {
  const run = events[0] as EventOf<"run">;
  const links = new Links();
  const states = new Map<NodeId, string>();
  for (const event of events.slice(0, n + 1)) {
    if (event.kind === "fault") links.apply(event);
    else if ("server" in event && event.server < run.servers)
      states.set(event.server, ABSENCE_AFTER[event.kind] ?? states.get(event.server) ?? "");
  }
  // If `from` itself is disconnected, only it is reported as cut off, not every server that it can't reach.
  const isAlone = links.isDisconnected(from);
  const describeLink = (id: NodeId): string => {
    if (links.isDisconnected(id)) return "cut off";
    return isAlone || (links.isOpen(from, id) && links.isOpen(id, from)) ? "" : `cut off from ${nameIn(run, from)}`;
  };
  const all = [...states].sort(([a], [b]) => a - b).map(([id, state]) => [id, state || describeLink(id)] as const);
  return new Map(all.filter(([, absence]) => absence !== ""));
}

function describeAbsences(absences: Iterable<[NodeId, string]>, events: readonly TraceEvent[]): string | undefined {
  const { servers } = events[0] as EventOf<"run">;
  const clauses = [...Map.groupBy([...absences], ([, absence]) => absence)].map(
    ([absence, all]) =>
      `${listed(all.map(([id]) => nameOf(id, servers)))} ${all.length === 1 ? "is" : "are"} ${absence}`,
  );
  return clauses.length === 0 ? undefined : clauses.join(", and ");
}

/**
 * Returns a sentence such as `S1 is cut off, and S2 is paused.`, or undefined if all servers are up and can reach
 * `from`.
 */
export function describeAbsentServers(events: readonly TraceEvent[], n: number, from: NodeId = 0): string | undefined {
  const clauses = describeAbsences(absencesAt(events, n, from), events);
  return clauses && `${clauses}.`;
}

/** Returns a remark on those of `servers` that a fault has hit, as the first of them sees it: `S1 is cut off`. */
export function describeAbsentAmong(
  servers: readonly NodeId[],
  events: readonly TraceEvent[],
  n: number,
): string | undefined {
  const absences = [...absencesAt(events, n, servers[0])];
  return describeAbsences(
    absences.filter(([id, absence]) => servers.includes(id) && absence !== ABSENCE_AFTER.kill),
    events,
  );
}

/**
 * Returns the number of the last event at or before a violation's time. That isn't always `n`: the clients' history is
 * checked when the run ends, which may be long after the violation.
 */
export function eventOfViolation(events: readonly TraceEvent[], { n, atUs }: { n: number; atUs: number }): number {
  return events.findLastIndex((event) => event.n <= n && event.atUs <= atUs);
}
