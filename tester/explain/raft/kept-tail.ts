/** Whether a program keeps some entries that its snapshot covers. */
import type { EventOf } from "../../engine/trace/event";
import { lastIndex } from "./saved-state";
import type { World } from "./world";

/**
 * Such a log begins before the end of the snapshot that is saved with it. A mistake may look the same once, so it must be so each
 * time that the service hands a snapshot down. What a leader's snapshot does to a log is another matter.
 * @returns `undefined` where no snapshot shows it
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
