import type { NodeId } from "../../../../engine/trace/event";
import type { RaftFindings } from "../../findings";
import type { Scene } from "../../world";
import { Detector } from "../detector";

/** Records the snapshots of a run for the other snapshot detectors. It reports no findings. */
export class KnownSnapshots extends Detector {
  private readonly indices = new Map<string, number>();
  /** The event in which each server last received a snapshot, from its service or from a leader. */
  readonly givenAt = new Map<NodeId, number>();

  override begin({ turn: { trigger }, call }: Scene): void {
    if (trigger.kind === "snapshot" || (trigger.kind === "deliver" && call?.request?.kind === "install"))
      this.givenAt.set(trigger.server, trigger.n);
    if (trigger.kind === "snapshot") this.indices.set(trigger.snapshot, trigger.index);
  }

  /** Returns the last index that a snapshot covers, if a service has passed this snapshot to its Raft. */
  indexOf(snapshot: string | undefined): number | undefined {
    return snapshot === undefined ? undefined : this.indices.get(snapshot);
  }
}

export abstract class SnapshotDetector extends Detector {
  constructor(
    findings: RaftFindings,
    protected readonly snapshots: KnownSnapshots,
  ) {
    super(findings);
  }
}
