/**
 * Reads servers' logs from their saved state, so that the timeline page can show a log even if the Raft object's fields
 * don't.
 */
import { brief } from "../../engine/trace/brief";
import { groupsIn } from "../../engine/trace/groups";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { isKind, inTraceOrder } from "../search-lists";
import type { ObservedEntry } from "../server-state";
import type { SavedState } from "./saved-state";
import { SNAPSHOT_INDEX, type SavedLogChange } from "./server-tracker";
import { World } from "./world";
import { splitIntoGroups } from "../groups";

const COMMAND_MAX = 120;

/**
 * If the servers' own fields don't show their logs, adds a `savedLog` field to `states` at each save that changes a
 * log.
 */
export function withSavedLogs(events: readonly TraceEvent[], states: readonly Inspected[]): readonly Inspected[] {
  const hasField = (name: string) => states.some(({ fields }) => fields.includes(`"${name}":`));
  const hasSnapshots = events.some(isKind("snapshot", "applySnapshot"));
  if (hasField("log") && (!hasSnapshots || SNAPSHOT_INDEX.some(hasField))) return states;
  try {
    return [...states, ...collectLogsOfGroups(events)].sort(inTraceOrder);
  } catch {
    // Reading saved state is heuristic. If it fails, the picture can still infer logs from the messages.
    return states;
  }
}

/** Returns what a server has on its disk at event `n`, or undefined if it has saved nothing that can be read. */
export function savedAt(events: readonly TraceEvent[], server: NodeId, n: number): SavedState | undefined {
  const save = events.findLast((event) => event.kind === "save" && event.server === server && event.n <= n);
  if (save?.kind !== "save") return undefined;
  const group = splitIntoGroups(events).find(({ view }) => view.group.servers.includes(server));
  return group && new World(group.events).savedStates.read(save.state);
}

function collectLogsOfGroups(events: readonly TraceEvent[]): Inspected[] {
  if (groupsIn(events[0] as EventOf<"run">).length === 0) return collectLogChanges(events);
  return splitIntoGroups(events).flatMap(({ view, events: own, places }) =>
    collectLogChanges(own).map(({ n, server, fields }) => ({ n: places[n], server: view.nodeOf(server), fields })),
  );
}

function collectLogChanges(events: readonly TraceEvent[]): Inspected[] {
  const world = new World(events);
  const disks = new Map<NodeId, SavedState>();
  const found: Inspected[] = [];
  for (const event of events) {
    const saved = event.kind === "save" ? world.savedStates.read(event.state) : undefined;
    if (saved === undefined || event.kind !== "save") continue;
    const savedLog = diffLogs(disks.get(event.server), saved);
    disks.set(event.server, saved);
    if (savedLog !== undefined) found.push({ n: event.n, server: event.server, fields: JSON.stringify({ savedLog }) });
  }
  return found;
}

function diffLogs(before: SavedState | undefined, { base, entries }: SavedState): SavedLogChange | undefined {
  const old = before?.base === base ? before.entries : undefined;
  let kept = 0;
  const isUnchanged = (i: number) => old?.[i]?.term === entries[i].term && old[i].command === entries[i].command;
  while (kept < entries.length && isUnchanged(kept)) kept++;
  if (kept === entries.length && kept === old?.length) return undefined;
  const later = entries
    .slice(kept)
    .map(({ term, command = "" }): ObservedEntry => ({ term, command: brief(command, COMMAND_MAX) }));
  return { base, kept, later };
}
