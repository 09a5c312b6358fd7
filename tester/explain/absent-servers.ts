/** Names the servers that the tester had taken out of the cluster at some event. */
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
 * `from`. It leaves out the servers that `said` already calls so.
 */
export function absentServers(events: readonly TraceEvent[], n: number, from: NodeId, said = ""): string | undefined {
  const { servers } = events[0] as EventOf<"run">;
  const absences = absencesAt(events, n, from);
  const untold = [...absences].flatMap(([id, how]) => (isCalled(said, nameOf(id, servers), how) ? [] : id));
  const absent = groupBy(untold, (id) => absences.get(id)!);
  const clauses = [...absent].map(
    ([how, ids]) => `${listed(ids.map((id) => nameOf(id, servers)))} ${ids.length === 1 ? "is" : "are"} ${how}`,
  );
  return clauses.length === 0 ? undefined : `${clauses.join(", and ")}.`;
}

function isCalled(text: string, name: string, how: string): boolean {
  return new RegExp(`\\b${name}(,? [a-z ]*(is|was) |((,|,? and) S\\d+)* (are|were) | \\()(now )?${how}`).test(text);
}

/** Matches a server's name, or a quoted value, which may look like one. */
const NAME = /"(?:\\.|[^"\\])*"?|\bS(\d+)\b('s)?/g;

/**
 * Marks each server that is paused, down or cut off at event `n`, where a text first names it: `S1 (now paused)`. A
 * partition is seen from the first server in the text.
 */
export function withAbsences(text: string, events: readonly TraceEvent[], n: number): string {
  const from = [...text.matchAll(NAME)].find(([, id]) => id !== undefined)?.[1];
  if (from === undefined) return text;
  const untold = absencesAt(events, n, Number(from));
  return text.replace(NAME, (name, id: string | undefined, possessive: string | undefined) => {
    const how = untold.get(Number(id));
    untold.delete(Number(id));
    if (how === undefined || how === STATES.kill || isCalled(text, `S${id}`, how)) return name;
    return possessive === undefined ? `${name} (now ${how})` : `${name} (S${id} is now ${how})`;
  });
}

/** A history is checked when the run ends, which may be long after the time of its violation. */
export function eventOfViolation(events: readonly TraceEvent[], { n, atUs }: { n: number; atUs: number }): number {
  return events.findLastIndex((event) => event.n <= n && event.atUs <= atUs);
}
