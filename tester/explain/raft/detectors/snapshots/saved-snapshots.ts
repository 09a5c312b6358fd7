/** Checks that a saved log starts where its snapshot ends, and that this index never decreases (Raft §7, Figure 13). */
import type { EventOf } from "../../../../engine/trace/event";
import { lastIndex, type SavedState } from "../../saved-state";
import type { Seen } from "../../seen";
import type { Scene } from "../../world";
import { SnapshotDetector } from "./known-snapshots";
import { LogCuts } from "./log-cuts";

export class SavedSnapshots extends SnapshotDetector {
  /** The index at which a server last applied a command, by `server command`. */
  private readonly applied = new Map<string, number>();
  private readonly cuts = new LogCuts(this.findings);

  protected override onApply({ server, command, index }: EventOf<"apply">): void {
    this.applied.set(`${server} ${command}`, index);
  }

  protected override onSave(save: EventOf<"save">, scene: Scene): void {
    const { now, world } = scene;
    const [had, has] = [now.disk, world.read(save.state)];
    if (had === undefined || has === undefined) return;
    const [name, index] = [this.name(now.id), has.base];
    const covers = this.snapshots.indexOf(save.snapshot);
    const ranAt = [this.snapshots.givenAt.get(now.id) ?? save.n];
    if (index > had.base && save.snapshot === undefined) {
      // A program may save in two steps: first the snapshot, and then the log without the entries that the snapshot
      // covers.
      if ((this.snapshots.indexOf(now.snapshot) ?? 0) >= index) return;
      const what = `${name} saves a log that starts after index ${index}, but passes no snapshot to the persister with it`;
      this.report("snapshot-saved-with-its-state", save, [now.id], what, { index, ranAt });
    } else if (covers !== undefined && covers > index && !isCutLater(save, has, scene)) {
      const what = `${name} saves a snapshot up to index ${covers} with a log that starts after index ${index}`;
      this.report("snapshot-saved-with-its-state", save, [now.id], what, { index: covers });
    } else if (index < had.base) {
      this.reportEarlierBase(save, had.base, index, now);
    } else if (index > had.base) this.cuts.check(save, had, has, scene);
    else this.checkUncut(save, had, has, scene);
  }

  private reportEarlierBase(save: EventOf<"save">, had: number, index: number, now: Seen): void {
    const name = this.name(now.id);
    if (now.incarnation > 1 && !now.hasSaved && save.snapshot === undefined) {
      const what = `${name} had saved a log that starts after index ${had}, but saves one that starts after index ${index} after its restart`;
      return this.report("restored-as-saved", save, [now.id], what, { index, ranAt: [now.bootAt, save.n] });
    }
    const what = `${name}, whose snapshot ends at index ${had}, goes back to one that ends at index ${index}`;
    this.report("old-snapshots-ignored", save, [now.id], what, { index });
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
      const what = `${this.name(now.id)} saves the command from index ${from} at index ${index}, although its snapshot up to index ${has.base} covers that entry`;
      this.report("positions-count-the-snapshot", save, [now.id], what, { index });
    }
    if (trigger.kind === "snapshot" && trigger.index <= has.base && lastIndex(has) < lastIndex(had)) {
      const what = `${this.name(now.id)} already has a snapshot up to index ${has.base}, but trims its log again when it receives one up to index ${trigger.index}`;
      this.report("old-snapshots-ignored", save, [now.id], what, { index: has.base });
    }
  }
}

/** Whether a later save in the same turn compacts the log further. */
function isCutLater({ n }: EventOf<"save">, { base }: SavedState, { turn, world }: Scene): boolean {
  return turn.effects.some((each) => each.kind === "save" && each.n > n && (world.read(each.state)?.base ?? 0) > base);
}
