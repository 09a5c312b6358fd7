/**
 * Checks that the service gets a snapshot with the right index, and only if it hasn't applied that far yet (Raft §7).
 */
import type { EventOf } from "../../../../engine/trace/event";
import type { Scene } from "../../world";
import { SnapshotDetector } from "./known-snapshots";

export class AppliedSnapshots extends SnapshotDetector {
  protected override onApplySnapshot(apply: EventOf<"applySnapshot">, { now, call, turn }: Scene): void {
    const { index } = apply;
    const sent = call?.request?.kind === "install" ? call.request.lastIncludedIndex : undefined;
    const right = this.snapshots.indexOf(apply.snapshot) ?? sent;
    if (right !== undefined && right !== index && turn.trigger.kind === "deliver") {
      // If the leader sent the snapshot with the wrong index, the leader is to blame.
      if (sent !== undefined && sent !== right) return;
      const what = `${this.name(now.id)} delivers a snapshot that ends at index ${right} to its service, but labels it index ${index}`;
      this.report("positions-count-the-snapshot", apply, [now.id], what, { index });
    }
    if (index > now.applied || turn.trigger.kind === "boot" || now.applied === 0) return;
    const what = `${this.name(now.id)}, which has applied up to index ${now.applied}, delivers a snapshot that ends at index ${index} to its service`;
    this.report("old-snapshots-ignored", apply, [now.id], what, { index });
  }
}
