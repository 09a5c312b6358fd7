/**
 * The state that one Viewstamped Replication replica has revealed in its messages. detector.ts updates it, and checks
 * the replica's next actions against it.
 */
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { VrMessage } from "../../protocols/vr/message";
import type { DescribedLog } from "./view-change-logs";

/** The part of a replica's state that each boot resets. */
class VolatileReplica {
  /** The view that `getState` reports, and whether the replica is its primary. */
  view = 0;
  isPrimary = false;
  /** Whether the replica has received a message since `asked` that may have returned its status to normal. */
  mayBeNormal = true;
  /**
   * A lower bound on the replica's op-number, from its own messages. Reset to 0 when a message may have replaced its
   * log.
   */
  opNumber = 0;
  /** The value of `opNumber` at the latest checkpoint. */
  checkpointed = -1;
  /** The last view in which the replica's status was certainly normal. */
  normalIn = 0;
  /**
   * The view that the replica is about to lead, if a view change message for that view has just arrived. Otherwise 0.
   */
  forming = 0;
  /** The latest view whose log the replica may have received. */
  latestViewReceived = -1;
  /** Undefined until the replica sends Recovery, and false once enough replicas have replied. */
  isRecovering: boolean | undefined = undefined;
  recoveryReplies: { from: NodeId; view: number; n: number }[] = [];
  /** The recipients of the replica's DoViewChange for each view. */
  readonly logSentTo = new Map<number, NodeId[]>();
  /** For each view: the senders of the view change messages received, and the logs that they sent. */
  readonly viewChangeSenders = new Map<number, Set<NodeId>>();
  readonly logs = new Map<number, Map<NodeId, DescribedLog | undefined>>();
  /** As primary: the highest op-number that each backup has acknowledged, keyed by `view server`. */
  readonly prepared = new Map<string, number>();
  /** The commands that the replica accepted as primary of `view`. */
  readonly started = new Set<string>();
}

export class ObservedReplica extends VolatileReplica {
  incarnation = 0;
  bootedAt = 0;
  /** The time at which the replica's last pause ended. It then handles all queued messages, one after another. */
  resumedUs = -1;
  /**
   * The highest view for which the replica sent StartViewChange or DoViewChange, with the incarnation and event number.
   */
  asked = { view: 0, incarnation: 1, n: 0 };
  /** An upper bound on the replica's op-number. */
  opNumberAtMost = 0;
  /** The last operation that the replica executed. After a restart, this is unknown until it executes another. */
  applied: number | undefined = 0;
  /** The highest view in which the replica's status may have been normal, in any incarnation. */
  normalAtMost = 0;
  /** The highest commit-number received in this incarnation. */
  committed = 0;
  /** The highest op-number executed in any incarnation. The replica may have saved it as its commit-number. */
  committedBefore = 0;
  /**
   * The length of the longest log received in a StartView for `startedView`, which is the newest view of any such
   * message.
   */
  longestStart = 0;
  private startedView = -1;
  /** The last view in which `getState` reported the replica as primary, in any incarnation. */
  ledIn = -1;
  /** The views for which the replica received a message that the tester can't read. */
  readonly unread = new Set<number>();
  /** While `start` is running: its command, and the op-number of the Prepare that it sent. */
  starting: { command: string; prepared?: number | undefined } | undefined;

  /** Notes a DoViewChange. If a replica sends two different logs for one view, its log is unknown. */
  recordDoViewChange(view: number, from: NodeId, log: DescribedLog | undefined): void {
    const logs = this.logs.get(view) ?? new Map<NodeId, DescribedLog | undefined>();
    const before = logs.get(from);
    const isSame = !logs.has(from) || JSON.stringify(before) === JSON.stringify(log);
    this.logs.set(view, logs.set(from, isSame ? log : undefined));
  }

  recordSend({ name, opNumber }: VrMessage): void {
    // A Recovery that is resent after enough replies have arrived doesn't start a new recovery.
    if (name === "recovery" && this.incarnation > 1) this.isRecovering ??= true;
    if (name === "prepare" && this.starting !== undefined) this.starting.prepared = opNumber;
  }

  /**
   * Records that a message may have extended the replica's log up to `opNumber`, or by any amount if that is undefined.
   */
  raiseOpNumberBound(opNumber: number | undefined): void {
    this.opNumberAtMost = Math.max(opNumber ?? Infinity, this.opNumberAtMost);
  }

  /**
   * Records a message from a view that has started. The replica may have entered that view and adopted the operations
   * sent.
   */
  recordPrimaryMessage({ name, view, opNumber }: VrMessage & { view: number }): void {
    this.normalAtMost = Math.max(view, this.normalAtMost);
    if (name !== "commit" && view >= this.normalIn) this.raiseOpNumberBound(opNumber);
    if (name === "prepare" || name === "commit") this.latestViewReceived = Math.max(view, this.latestViewReceived);
    if (name !== "startView" || view < this.startedView) return;
    this.longestStart = Math.max(opNumber ?? Infinity, view > this.startedView ? 0 : this.longestStart);
    this.startedView = view;
  }

  markNormalIn(view: number): void {
    this.normalIn = Math.max(view, this.normalIn);
    this.normalAtMost = Math.max(view, this.normalAtMost);
  }

  boot({ incarnation, n }: EventOf<"boot">): void {
    Object.assign(this, new VolatileReplica());
    this.bootedAt = n;
    this.incarnation = incarnation;
    this.applied = incarnation === 1 ? 0 : undefined;
    this.committed = this.committedBefore;
  }
}
