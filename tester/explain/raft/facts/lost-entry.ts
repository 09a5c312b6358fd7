/**
 * For an entry that was applied and later replaced, counts the servers that had saved it at the time (Raft §5.3, §5.5).
 */
import type { NodeId } from "../../../engine/trace/event";
import type { Fact } from "../../diagnosis";
import { savedEntry, type SavedState } from "../saved-state";
import type { World } from "../world";
import { fact, type Ending } from "./ending";

export function lostEntry(end: Ending): Fact[] {
  const { world } = end;
  const { n } = end.violation;
  const last = world.events[n];
  if (last?.kind !== "apply" || world.saves.unread > 0) return [];
  const isReadable = (disk: SavedState): boolean => disk.entries.every(({ command }) => command !== undefined);
  const { index } = last;
  const first = end.eventsOf("apply").find((each) => each.index === index && each.command !== last.command);
  if (first === undefined || first.n >= n) return [];
  const disks = disksAt(world, first.n);
  // The disks prove nothing if the program keeps its logs only in memory, or if a snapshot may cover the entry.
  if (disks.size < world.servers || [...disks.values()].some((disk) => disk.base >= index || !isReadable(disk)))
    return [];
  const holders = [...disks]
    .filter(([, disk]) => savedEntry(disk, index)?.command === first.command)
    .map(([server]) => server);
  if (world.majority.isMadeBy(holders) || (holders.length === 0 && world.servers === 1)) return [];
  const count = `${holders.length} of ${world.servers} servers had saved it`;
  return fact("unsaved-entry", `When ${end.name(first.server)} applied index ${index}, only ${count}`);
}

function disksAt(world: World, until: number): ReadonlyMap<NodeId, SavedState> {
  const disks = new Map<NodeId, SavedState>();
  for (const event of world.events.slice(0, until)) {
    const saved = event.kind === "save" ? world.read(event.state) : undefined;
    if (event.kind === "save" && saved !== undefined) disks.set(event.server, saved);
  }
  return disks;
}
