/** Names the servers that the tester had taken out of the cluster when a run got stuck. */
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

/**
 * Returns a sentence such as `S1 is cut off, and S2 is paused.`, or undefined if all servers are up and can reach
 * `from`.
 */
export function absentServers(events: readonly TraceEvent[], n: number, from: NodeId): string | undefined {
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
  const absent = new Map<string, NodeId[]>();
  for (const [id, state] of [...states].sort(([a], [b]) => a - b)) {
    const how = state || linkOf(id);
    if (how !== "") absent.set(how, [...(absent.get(how) ?? []), id]);
  }
  const clauses = [...absent].map(
    ([how, ids]) => `${listed(ids.map((id) => nameOf(id, servers)))} ${ids.length === 1 ? "is" : "are"} ${how}`,
  );
  return clauses.length === 0 ? undefined : `${clauses.join(", and ")}.`;
}
