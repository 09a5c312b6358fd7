/** Checks that a saved log starts where its snapshot ends, and that this index never decreases (Raft §7, Figure 13). */
import type { EventOf } from "../../../../engine/trace/event";
import { lastIndex, type SavedState } from "../../saved-state";
import type { ObservedNode } from "../../observed-node";
import type { Scene } from "../../world";
import { LogCuts } from "./log-cuts";
import { Detector } from "../detector";

export class SavedSnapshots extends Detector {
  /** The index at which a server last applied a command, by `server command`. */
  private readonly applied = new Map<string, number>();
  private readonly cuts = new LogCuts(this.findings);

  protected override onApply({ server, command, index }: EventOf<"apply">): void {
    this.applied.set(`${server} ${command}`, index);
  }

  protected override onSave(save: EventOf<"save">, has: SavedState, scene: Scene): void {
    const { now, world } = scene;
    const had = now.disk;
    const index = has.base;
    if (had === undefined) return;
    const covers = world.snapshotEnds.get(save.snapshot);
    const ranAt = [now.snapshotAt ?? save.n];
    if (index > had.base && save.snapshot === undefined) {
      // A program may save in two steps: first the snapshot, and then the log without the entries that the snapshot
      // covers.
      if ((world.snapshotEnds.get(now.snapshot) ?? 0) >= index) return;
      this.blame(
        "snapshot-saved-with-its-state",
        save,
        `saves a log that starts after index ${index}, but passes no snapshot to the persister with it`,
        { index, ranAt },
      );
    } else if (covers !== undefined && covers > index && !isCutLater(save, has, scene)) {
      this.blame(
        "snapshot-saved-with-its-state",
        save,
        `saves a snapshot up to index ${covers} with a log that starts after index ${index}`,
        { index: covers },
      );
    } else if (index < had.base) {
      this.reportEarlierBase(save, had.base, index, now);
    } else if (index > had.base) this.cuts.check(save, had, has, scene);
    else this.checkUncut(save, had, has, scene);
  }

  private reportEarlierBase(save: EventOf<"save">, had: number, index: number, now: ObservedNode): void {
    if (now.incarnation > 1 && !now.hasSaved && save.snapshot === undefined) {
      return this.blame(
        "restored-as-saved",
        save,
        `had saved a log that starts after index ${had}, but saves one that starts after index ${index} after its restart`,
        { index, ranAt: [now.bootAt, save.n] },
      );
    }
    this.blame(
      "old-snapshots-ignored",
      save,
      `, whose snapshot ends at index ${had}, goes back to one that ends at index ${index}`,
      { index },
    );
  }

  /**
   * Checks a save whose log starts at the same index as before. Compacted entries must not reappear, and an old
   * snapshot must not trim the log again.
   */
  private checkUncut(save: EventOf<"save">, had: SavedState, has: SavedState, { now, turn: { trigger } }: Scene): void {
    const at = has.entries.findIndex(
      ({ term, command }, i) => had.entries[i]?.term === term && had.entries[i].command !== command,
    );
    const command = has.entries[at]?.command;
    const from = command === undefined ? undefined : this.applied.get(`${now.id} ${command}`);
    if (from !== undefined && from <= has.base) {
      const index = has.base + 1 + at;
      this.blame(
        "positions-count-the-snapshot",
        save,
        `saves the command from index ${from} at index ${index}, although its snapshot up to index ${has.base} covers that entry`,
        { index },
      );
    }
    if (trigger.kind === "snapshot" && trigger.index <= has.base && lastIndex(has) < lastIndex(had)) {
      this.blame(
        "old-snapshots-ignored",
        save,
        `already has a snapshot up to index ${has.base}, but trims its log again when it receives one up to index ${trigger.index}`,
        { index: has.base },
      );
    }
  }
}

/** Whether a later save in the same turn compacts the log further. */
function isCutLater({ n }: EventOf<"save">, { base }: SavedState, { turn, world }: Scene): boolean {
  return turn.effects.some((each) => each.kind === "save" && each.n > n && (world.read(each.state)?.base ?? 0) > base);
}
