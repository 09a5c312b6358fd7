/** Checks that the service gets a snapshot only if it hasn't applied that far yet (Raft §7). */
import type { EventOf } from "../../../../engine/trace/event";
import type { Scene } from "../../world";
import { Detector } from "../detector";

export class AppliedSnapshots extends Detector {
  protected override onApplySnapshot(apply: EventOf<"applySnapshot">, { now, turn }: Scene): void {
    const { index } = apply;
    if (index > now.applied || turn.trigger.kind === "boot" || now.applied === 0) return;
    const what = `${this.name(now.id)}, which has applied up to index ${now.applied}, delivers a snapshot that ends at index ${index} to its service`;
    this.report("old-snapshots-ignored", apply, [now.id], what, { index });
  }
}
