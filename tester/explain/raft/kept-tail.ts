import type { EventOf } from "../../engine/trace/event";
import { lastIndex } from "./saved-state";
import type { World } from "./world";

/**
 * Whether the program deliberately keeps log entries that its snapshot covers. To rule out a bug, it must do so for every
 * snapshot from the service. Snapshots from a leader are ignored. Returns undefined if no snapshot settles the question.
 */
export function keepsTail(world: World): boolean | undefined {
  let isSeen: true | undefined;
  for (const item of world.items) {
    if (!("trigger" in item) || item.trigger.kind !== "snapshot" || item.isCut) continue;
    const { snapshot, index } = item.trigger;
    const saves = item.effects.filter((each): each is EventOf<"save"> => each.kind === "save");
    const last = saves.at(-1);
    const saved = last?.snapshot === snapshot ? world.read(last.state) : undefined;
    if (saved === undefined) continue;
    if (saved.base >= index || lastIndex(saved) < index) return false;
    isSeen = true;
  }
  return isSeen;
}
