/** Names the servers that the tester had taken out of the cluster when a run got stuck. */
import { groupBy } from "../base/group-by";
import { listed } from "../base/text/shown";
import { Links } from "../engine/net/links";
import { nameOf, type EventOf, type NodeId, type TraceEvent } from "../engine/trace/event";

const STATES: Partial<Record<TraceEvent["kind"], string>> = {
  boot: "",
  resume: "",
  crash: "down",
  pause: "paused",
  kill: "killed",
};

/** Returns a state such as `paused` for each server that can't talk to `from` at event `n`, in the servers' order. */
export function absencesAt(events: readonly TraceEvent[], n: number, from: NodeId): Map<NodeId, string> {
  const { servers } = events[0] as EventOf<"run">;
  const links = new Links();
  const states = new Map<NodeId, string>();
  for (const event of events.slice(0, n + 1)) {
    if (event.kind === "fault") links.apply(event);
    else if ("server" in event && event.server < servers)
      states.set(event.server, STATES[event.kind] ?? states.get(event.server) ?? "");
  }
  const isAlone = links.isDisconnected(from);
  const linkOf = (id: NodeId): string => {
    if (links.isDisconnected(id)) return "cut off";
    return isAlone || (links.isOpen(from, id) && links.isOpen(id, from)) ? "" : `cut off from ${nameOf(from, servers)}`;
  };
  const all = [...states].sort(([a], [b]) => a - b).map(([id, state]) => [id, state || linkOf(id)] as const);
  return new Map(all.filter(([, how]) => how !== ""));
}

/**
 * Returns a sentence such as `S1 is cut off, and S2 is paused.`, or undefined if all servers are up and can reach
 * `from`.
 */
export function absentServers(events: readonly TraceEvent[], n: number, from: NodeId): string | undefined {
  const { servers } = events[0] as EventOf<"run">;
  const absences = absencesAt(events, n, from);
  const absent = groupBy([...absences.keys()], (id) => absences.get(id)!);
  const clauses = [...absent].map(
    ([how, ids]) => `${listed(ids.map((id) => nameOf(id, servers)))} ${ids.length === 1 ? "is" : "are"} ${how}`,
  );
  return clauses.length === 0 ? undefined : `${clauses.join(", and ")}.`;
}
