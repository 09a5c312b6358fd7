/** Counts the servers that had saved an entry when it was first applied, if another entry later replaced it (Raft §5.3, §5.6). */
import type { EventOf, NodeId } from "../../../engine/trace/event";
import type { Fact } from "../../diagnosis";
import type { Saved } from "../saved-state";
import type { World } from "../world";
import { fact, type Ending } from "./ending";

type Apply = EventOf<"apply">;

export function lostEntry(end: Ending): Fact[] {
  const { world } = end;
  const { n } = end.violation;
  const last = world.events[n];
  if (last?.kind !== "apply" || world.saves.unread > 0) return [];
  const isReadable = (disk: Saved): boolean => disk.entries.every(({ command }) => command !== undefined);
  const { index } = last;
  const first = world.events.find((event): event is Apply => {
    return event.kind === "apply" && event.index === index && event.command !== last.command;
  });
  if (first === undefined || first.n >= n) return [];
  const disks = disksAt(world, first.n);
  // The disks prove nothing if the program keeps its logs only in memory, or if a snapshot may cover the entry.
  if (disks.size < world.servers || [...disks.values()].some((disk) => disk.base >= index || !isReadable(disk)))
    return [];
  const holders = [...disks].filter(([, disk]) => has(disk, first)).map(([server]) => server);
  if (world.majority.isMadeBy(holders) || (holders.length === 0 && world.servers === 1)) return [];
  const count = `${holders.length} of ${world.servers} servers had saved it`;
  return fact("unsaved-entry", `When ${end.name(first.server)} applied index ${index}, only ${count}`);
}

function disksAt(world: World, until: number): ReadonlyMap<NodeId, Saved> {
  const disks = new Map<NodeId, Saved>();
  for (const event of world.events.slice(0, until)) {
    const saved = event.kind === "save" ? world.read(event.state) : undefined;
    if (event.kind === "save" && saved !== undefined) disks.set(event.server, saved);
  }
  return disks;
}

function has({ base, entries }: Saved, { index, command }: Apply): boolean {
  return entries[index - base - 1]?.command === command;
}
