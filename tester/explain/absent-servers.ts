/** Names the servers that the tester had taken out of the cluster at some event. */
import { groupBy } from "../base/group-by";
import { listed } from "../base/text/shown";
import { Links } from "../engine/net/links";
import { nameIn, nameOf, type EventOf, type NodeId, type TraceEvent } from "../engine/trace/event";

const STATES: Partial<Record<TraceEvent["kind"], string>> = {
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
      states.set(event.server, STATES[event.kind] ?? states.get(event.server) ?? "");
  }
  const isAlone = links.isDisconnected(from);
  const linkOf = (id: NodeId): string => {
    if (links.isDisconnected(id)) return "cut off";
    return isAlone || (links.isOpen(from, id) && links.isOpen(id, from)) ? "" : `cut off from ${nameIn(run, from)}`;
  };
  const all = [...states].sort(([a], [b]) => a - b).map(([id, state]) => [id, state || linkOf(id)] as const);
  return new Map(all.filter(([, how]) => how !== ""));
}

/**
 * Returns a sentence such as `S1 is cut off, and S2 is paused.`, or undefined if all servers are up and can reach
 * `from`. It leaves out the servers that {@link withAbsences} marks in the texts `marked`.
 */
export function absentServers(
  events: readonly TraceEvent[],
  n: number,
  from: NodeId,
  marked: readonly string[] = [],
): string | undefined {
  const { servers } = events[0] as EventOf<"run">;
  const absences = absencesAt(events, n, from);
  const named = marked.flatMap(serversIn);
  const untold = [...absences].flatMap(([id, how]) => (named.includes(id) && how !== STATES.kill ? [] : id));
  const absent = groupBy(untold, (id) => absences.get(id)!);
  const clauses = [...absent].map(
    ([how, ids]) => `${listed(ids.map((id) => nameOf(id, servers)))} ${ids.length === 1 ? "is" : "are"} ${how}`,
  );
  return clauses.length === 0 ? undefined : `${clauses.join(", and ")}.`;
}

/** Matches a server's name, or a quoted value, which may look like one. */
const NAME = /"(?:\\.|[^"\\])*"?|\bS(\d+)\b('s)?/g;
const NAME_OR_END = new RegExp(`${NAME.source}|(\\.(?=\\s|$)|$)`, "g");

function serversIn(text: string): NodeId[] {
  return [...text.matchAll(NAME)].flatMap(([, id]) => (id === undefined ? [] : Number(id)));
}

/**
 * Marks each server that is paused, down or cut off at event `n`, where a text first names it: `S1 (now paused)`. A
 * possessive such as `S1's` is marked at the end of its sentence. A partition is seen from the text's first server.
 *
 * @param tellsCrashes whether the text itself says which of its servers are down
 */
export function withAbsences(
  text: string,
  events: readonly TraceEvent[],
  n: number,
  { tellsCrashes = false } = {},
): string {
  const from = serversIn(text).at(0);
  if (from === undefined) return text;
  const untold = absencesAt(events, n, from);
  const deferred: string[] = [];
  return text.replace(NAME_OR_END, (name, id?: string, possessive?: string, end?: string) => {
    if (end !== undefined) return deferred.length === 0 ? end : ` (${listed(deferred.splice(0))})${end}`;
    const how = untold.get(Number(id));
    untold.delete(Number(id));
    if (how === undefined || how === STATES.kill || (tellsCrashes && how === STATES.crash)) return name;
    if (possessive === undefined) return `${name} (now ${how})`;
    deferred.push(`S${id} is now ${how}`);
    return name;
  });
}

/** A history is checked when the run ends, which may be long after the time of its violation. */
export function eventOfViolation(events: readonly TraceEvent[], { n, atUs }: { n: number; atUs: number }): number {
  return events.findLastIndex((event) => event.n <= n && event.atUs <= atUs);
}
