/** Checks that a saved log starts where its snapshot ends, and that this index never decreases (Raft §7, Figure 13). */
import type { EventOf } from "../../../../engine/trace/event";
import type { ObservedNode } from "../../observed-node";
import { lastIndex, type SavedState } from "../../saved-state";
import { Detector, type Scene } from "../detector";
import { LogCuts } from "./log-cuts";

export class SavedSnapshots extends Detector {
  /** The index at which a server last applied a command, by `server command`. */
  private readonly applied = new Map<string, number>();
  private readonly cuts = new LogCuts(this.findings);

  protected override onApply({ server, command, index }: EventOf<"apply">): void {
    this.applied.set(`${server} ${command}`, index);
  }

  /**
   * Compares a save's `base`, the index after which its log starts, with the previous base and with the snapshot.
   * `world.snapshotEnds` maps each snapshot that a service made to its last index. The cases are, in order: the log was
   * compacted without a snapshot, the snapshot is ahead of the base, and then a base that went back, went forward or
   * stayed.
   */
  protected override onSave(save: EventOf<"save">, logAfter: SavedState, scene: Scene): void {
    const { node, world } = scene;
    const logBefore = node.disk;
    const newBase = logAfter.base;
    if (logBefore === undefined) return;
    const snapshotEnd = world.snapshotEnds.get(save.snapshot);
    const ranAt = [node.snapshotAt ?? save.n];
    if (newBase > logBefore.base && save.snapshot === undefined) {
      // A program may save in two steps: first the snapshot, and then the log without the entries that the snapshot
      // covers.
      if ((world.snapshotEnds.get(node.snapshot) ?? 0) >= newBase) return;
      this.blame(
        "snapshot-saved-with-its-state",
        save,
        { kind: "compacts-without-snapshot", base: newBase },
        { index: newBase, ranAt },
      );
    } else if (snapshotEnd !== undefined && snapshotEnd > newBase && !isCompactedLater(save, logAfter, scene)) {
      this.blame(
        "snapshot-saved-with-its-state",
        save,
        { kind: "snapshot-ahead-of-log", index: snapshotEnd, base: newBase },
        { index: snapshotEnd },
      );
    } else if (newBase < logBefore.base) {
      this.reportEarlierBase(save, logBefore.base, newBase, node);
    } else if (newBase > logBefore.base) this.cuts.check(save, logBefore, logAfter, scene);
    else this.checkSameBase(save, logBefore, logAfter, scene);
  }

  private reportEarlierBase(save: EventOf<"save">, oldBase: number, index: number, node: ObservedNode): void {
    if (node.incarnation > 1 && !node.hasSaved && save.snapshot === undefined) {
      return this.blame(
        "restored-as-saved",
        save,
        { kind: "base-not-restored", oldBase, base: index },
        { index, ranAt: [node.bootAt, save.n] },
      );
    }
    this.blame("old-snapshots-ignored", save, { kind: "snapshot-goes-back", oldBase, base: index }, { index });
  }

  /**
   * Checks a save whose log starts at the same index as before. Compacted entries must not reappear, and an old
   * snapshot must not trim the log again.
   */
  private checkSameBase(
    save: EventOf<"save">,
    logBefore: SavedState,
    logAfter: SavedState,
    { node, turn: { trigger } }: Scene,
  ): void {
    const at = logAfter.entries.findIndex(
      ({ term, command }, i) => logBefore.entries[i]?.term === term && logBefore.entries[i].command !== command,
    );
    const command = logAfter.entries[at]?.command;
    const appliedIndex = command === undefined ? undefined : this.applied.get(`${node.id} ${command}`);
    if (appliedIndex !== undefined && appliedIndex <= logAfter.base) {
      const index = logAfter.base + 1 + at;
      this.blame(
        "positions-count-the-snapshot",
        save,
        { kind: "compacted-entry-returns", base: logAfter.base, appliedAt: appliedIndex, savedAt: index },
        { index },
      );
    }
    if (trigger.kind === "snapshot" && trigger.index <= logAfter.base && lastIndex(logAfter) < lastIndex(logBefore)) {
      this.blame(
        "old-snapshots-ignored",
        save,
        { kind: "trims-again", index: trigger.index, base: logAfter.base },
        { index: logAfter.base },
      );
    }
  }
}

/** Whether a later save in the same turn compacts the log further. */
function isCompactedLater({ n }: EventOf<"save">, { base }: SavedState, { turn, world }: Scene): boolean {
  return turn.effects.some((each) => each.kind === "save" && each.n > n && (world.read(each.state)?.base ?? 0) > base);
}
