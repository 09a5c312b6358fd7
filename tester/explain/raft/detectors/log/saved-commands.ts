/**
 * Checks that a saved command never changes, and that one call to `start` adds its command to a log only once (Raft
 * §5.3).
 */
import type { EventOf, JsonText } from "../../../../engine/trace/event";
import { parseJson } from "../../../../engine/trace/json-text";
import { isObject } from "../../parsing/json";
import { savedEntry, type SavedState } from "../../saved-state";
import type { World } from "../../world";
import { Detector, type Scene } from "../detector";

export class SavedCommands extends Detector {
  protected override onSave(save: EventOf<"save">, log: SavedState, { node, before, world }: Scene): void {
    if (before.isLeader && node.disk?.term === log.term) this.checkUnchanged(save, node.disk, log, world);
    this.checkOnce(save, log, world);
  }

  /**
   * A leader only appends. So if a saved command turns into one that `start` never received, the program mutated the
   * object.
   */
  private checkUnchanged(save: EventOf<"save">, logBefore: SavedState, logAfter: SavedState, world: World): void {
    for (const [i, { term, command }] of logAfter.entries.entries()) {
      const index = logAfter.base + 1 + i;
      const oldEntry = savedEntry(logBefore, index);
      if (oldEntry?.term !== term || command === undefined || world.timesStarted(command) > 0) continue;
      if (!differsInOneField(oldEntry.command, command)) continue;
      return this.blame(
        "command-stays-as-taken",
        save,
        { kind: "saved-command-changed", term: logAfter.term, index, before: oldEntry.command!, after: command },
        { term, index },
      );
    }
  }

  private checkOnce(save: EventOf<"save">, { base, entries }: SavedState, world: World): void {
    const indices = new Map<string, number>();
    for (const [i, { term, command }] of entries.entries()) {
      if (command === undefined || world.timesStarted(command) !== 1) continue;
      const first = indices.get(`${term} ${command}`);
      const index = base + 1 + i;
      indices.set(`${term} ${command}`, index);
      if (first === undefined) continue;
      return this.blame(
        "one-entry-a-command",
        save,
        { kind: "command-saved-twice", command, first, index },
        { term, index },
      );
    }
  }
}

/** Whether two commands are objects that differ in one field. */
function differsInOneField(before: JsonText | undefined, after: JsonText): boolean {
  const [oldCommand, newCommand] = [before, after].map((text) =>
    text?.startsWith("{") === true ? parseJson(text) : undefined,
  );
  if (!isObject(oldCommand) || !isObject(newCommand)) return false;
  const names = [...new Set([...Object.keys(oldCommand), ...Object.keys(newCommand)])];
  return (
    names.filter((name) => JSON.stringify(oldCommand[name]) !== JSON.stringify(newCommand[name])).length === 1 &&
    names.length > 1
  );
}
