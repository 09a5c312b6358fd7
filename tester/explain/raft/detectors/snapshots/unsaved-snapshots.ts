/** Checks that a server saves the snapshot from its service, together with a state that records it (Raft §7). */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { Scene } from "../../world";
import { SnapshotDetector } from "./known-snapshots";

export class UnsavedSnapshots extends SnapshotDetector {
  /**
   * Per server, a save that omitted the snapshot it had just received. Another save at that instant may still include
   * it.
   */
  private readonly unsaved = new Map<NodeId, { at: EventOf<"save">; index: number }>();

  protected override onSave(save: EventOf<"save">, { turn: { trigger }, now }: Scene): void {
    if (save.snapshot !== undefined) return void this.unsaved.delete(now.id);
    const left = this.unsaved.get(now.id);
    if (left !== undefined && left.at.atUs < save.atUs) {
      this.unsaved.delete(now.id);
      const what = `${this.name(now.id)} receives a snapshot up to index ${left.index}, but saves its state without it`;
      this.report("snapshot-saved-with-its-state", left.at, [now.id], what, { index: left.index });
    }
    // A server may ignore a snapshot that is no newer than the one on its disk.
    if (trigger.kind === "snapshot" && trigger.index > (this.snapshots.indexOf(now.snapshot) ?? 0)) {
      this.unsaved.set(now.id, { at: save, index: trigger.index });
    }
  }

  /**
   * Detects a restarted server that reapplies entries its snapshot covers, because its state lacks the snapshot's
   * index.
   */
  protected override onApply(apply: EventOf<"apply">, { now, world }: Scene): void {
    const { index } = apply;
    const { booted, save } = now;
    const covers = this.snapshots.indexOf(now.snapshot);
    if (now.applied !== 0 || now.incarnation === 1 || covers === undefined || covers < index) return;
    if (booted?.base !== index - 1 || save === undefined || world.savedStates.mayTellCommit(save.state, covers)) return;
    const what = `${this.name(now.id)} restarts with a snapshot up to index ${covers} and a saved log that starts after index ${booted.base}`;
    this.report("snapshot-saved-with-its-state", apply, [now.id], what, { index });
  }
}
