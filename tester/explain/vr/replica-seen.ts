/** What one replica has let others know of itself. */
import type { NodeId } from "../../engine/trace/event";
import type { Message } from "../../protocols/vr/message";
import type { ToldLog } from "./view-change-logs";

export class ReplicaSeen {
  incarnation = 0;
  /** When its last pause ended: it handles then, one after another, what had arrived meanwhile. */
  resumedUs = -1;
  /** The view that `getState` shows, and whether it is the view's primary. */
  view = 0;
  isPrimary = false;
  /** Highest view for which it has sent StartViewChange or DoViewChange, and the life in which it did. */
  asked = { view: 0, incarnation: 1 };
  /** Whether something has reached it since then that may have made its status normal again. */
  mayBeNormal = true;
  /** Where its log ended at least, as it said itself, and whether something may have replaced the log since. */
  opNumber = 0;
  /** Its log can't have ended later than here. */
  opNumberAtMost = 0;
  /** `opNumber` at its latest checkpoint. */
  checkpointed = -1;
  /** The last operation that it has executed; unknown after a restart, until it executes one. */
  applied: number | undefined = 0;
  /** The last view in which it was certainly in status normal. */
  normalIn = 0;
  /** The latest view in which it can have been, in any of its lives. */
  normalAtMost = 0;
  /** The view of which it is to be primary, if such a message has just arrived. */
  forming = 0;
  /** Highest commit-number that it was told in this life. */
  committed = 0;
  /** Latest view whose primary has sent it Prepare or Commit in this life. */
  heard = -1;
  /** In this life: it has sent Recovery, and these have answered, each with its view. */
  isRecovering = false;
  readonly helpers = new Map<NodeId, number>();
  /** To whom it has sent DoViewChange for a view, in this life. */
  readonly logSentTo = new Map<number, NodeId[]>();
  /** Others whose StartViewChange, and whose DoViewChange, has reached it, by view. */
  readonly starters = new Map<number, Set<NodeId>>();
  readonly logs = new Map<number, Map<NodeId, ToldLog | undefined>>();
  /** As primary: up to where each backup has answered in a view: `3 1` for view 3 and S1. */
  readonly prepared = new Map<string, number>();
  /** Op-numbers that it gave to operations as primary of `view`. */
  readonly started = new Set<number>();

  /** Who would be the primary of a view has heard of it. A log that differs from an earlier one of its replica isn't known. */
  hearLog(view: number, from: NodeId, log: ToldLog | undefined): void {
    const logs = this.logs.get(view) ?? new Map<NodeId, ToldLog | undefined>();
    const before = logs.get(from);
    const isSame = !logs.has(from) || JSON.stringify(before) === JSON.stringify(log);
    this.logs.set(view, logs.set(from, isSame ? log : undefined));
  }

  /** A message may have given it operations up to here; `undefined` where the message doesn't say. */
  mayHave(opNumber: number | undefined): void {
    this.opNumberAtMost = Math.max(opNumber ?? Infinity, this.opNumberAtMost);
  }

  /** A message of a view that has begun: it may be in that view from now on, and have what the message brings. */
  hearPrimary({ name, view, opNumber }: Message & { view: number }): void {
    this.normalAtMost = Math.max(view, this.normalAtMost);
    if (name !== "commit" && view >= this.normalIn) this.mayHave(opNumber);
    if (name === "prepare" || name === "commit") this.heard = Math.max(view, this.heard);
  }

  /** Its status was normal in this view. */
  isNormalIn(view: number): void {
    this.normalIn = Math.max(view, this.normalIn);
    this.normalAtMost = Math.max(view, this.normalAtMost);
  }

  boot(incarnation: number): void {
    this.incarnation = incarnation;
    this.view = 0;
    this.isPrimary = false;
    this.mayBeNormal = true;
    this.opNumber = 0;
    this.checkpointed = -1;
    this.applied = incarnation === 1 ? 0 : undefined;
    this.normalIn = 0;
    this.forming = 0;
    this.committed = 0;
    this.heard = -1;
    this.isRecovering = false;
    const { helpers, logSentTo, starters, logs, prepared, started } = this;
    for (const known of [helpers, logSentTo, starters, logs, prepared, started]) known.clear();
  }
}

/** Adds a node to the set of a view. @returns how many are in it */
export function addTo(views: Map<number, Set<NodeId>>, view: number, node: NodeId): void {
  const known = views.get(view) ?? new Set<NodeId>();
  views.set(view, known.add(node));
}
