/**
 * A view of the end of a failed Raft run, shared by the functions that collect facts for its report. A fact is an
 * observation from the trace that names no cause.
 */
import type { NodeId, TraceEvent } from "../../../engine/trace/event";
import type { Violation } from "../../../laws/violation";
import { RECENT_US, TraceIndex } from "../../trace-index";
import type { ObservedNode, ObservedCall } from "../observed-node";
import type { World } from "../world";

/** Something that happens this many times isn't a coincidence. */
export const REPEATS_MIN = 3;

export class Ending extends TraceIndex {
  /** The RPCs between servers. */
  readonly rpcs: readonly ObservedCall[];
  /** The servers that are up and not paused. */
  readonly up: readonly ObservedNode[];
  private returns: ReadonlyMap<number, TraceEvent> | undefined;

  constructor(
    readonly world: World,
    readonly violation: Violation,
  ) {
    super(world.events, world.items);
    const { calls, observedNodes, servers } = world;
    this.rpcs = [...calls.values()].filter(({ send }) => send.server < servers && send.to < servers);
    const isPaused = (id: NodeId) => this.last(id, "pause", "resume", "boot")?.kind === "pause";
    this.up = [...observedNodes.values()]
      .filter(({ id, isUp, isKilled }) => id < servers && isUp && !isKilled && !isPaused(id))
      .sort((a, b) => a.id - b.id);
  }

  /** Whether an event happened in the last 2 s before the violation. */
  isRecent({ atUs }: { atUs: number }): boolean {
    return atUs > this.violation.atUs - RECENT_US;
  }

  /** Whether a server's term or role has changed in the last 2 s. */
  hasJustChanged({ id }: ObservedNode): boolean {
    return this.isRecent(this.last(id, "state")!);
  }

  /** Returns the event at which a call's reply reached its sender. */
  returnOf({ send }: ObservedCall): TraceEvent | undefined {
    this.returns ??= new Map(this.eventsOf("return").map((event) => [event.call, event]));
    return this.returns.get(send.call);
  }
}
