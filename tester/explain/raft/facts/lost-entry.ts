/**
 * For an entry that was applied and later replaced, counts the servers that had saved it at the time (Raft §5.3, §5.5).
 */
import type { Fact } from "../../diagnosis";
import { savedEntry, type SavedState } from "../saved-state";
import { fact, type Ending } from "./ending";

export function describeLostEntry(ending: Ending): Fact[] {
  const { world } = ending;
  const { n } = ending.violation;
  const conflictingApply = world.events[n];
  if (conflictingApply?.kind !== "apply" || world.saves.unread > 0) return [];
  const isReadable = (disk: SavedState): boolean => disk.entries.every(({ command }) => command !== undefined);
  const { index } = conflictingApply;
  const firstApply = ending
    .eventsOf("apply")
    .find((each) => each.index === index && each.command !== conflictingApply.command);
  if (firstApply === undefined || firstApply.n >= n) return [];
  const disks = world.ids.map((id) => {
    const save = ending.eventsOf("save", id, 0, firstApply.n).at(-1);
    return save && world.read(save.state);
  });
  // The disks prove nothing if the program keeps its logs only in memory, or if a snapshot may cover the entry.
  if (disks.some((disk) => disk === undefined || disk.base >= index || !isReadable(disk))) return [];
  const holders = world.ids.filter((id) => savedEntry(disks[id]!, index)?.command === firstApply.command);
  if (!world.voters.ever.areTooFew(holders) || (holders.length === 0 && world.servers === 1)) return [];
  const count = `${holders.length} of ${world.servers} servers had saved it`;
  return fact("unsaved-entry", `When ${ending.name(firstApply.server)} applied index ${index}, only ${count}`);
}
