/**
 * A view of the end of a failed Raft run, shared by the functions that collect facts for its report. A fact is an
 * observation from the trace that names no cause.
 */
import { indexBy } from "../../../base/index-by";
import type { NodeId, TraceEvent, EventOf } from "../../../engine/trace/event";
import type { Violation } from "../../../laws/violation";
import { maxBy } from "../../search-lists";
import { RECENT_US, TraceIndex } from "../../trace-index";
import type { ObservedNode, ObservedCall } from "../observed-node";
import type { World } from "../world";
import { endOf } from "../message";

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
    this.returns ??= indexBy(this.eventsOf("return"), "call");
    return this.returns.get(send.call);
  }
}

/** The RPCs that the leader sent to one follower in its current term. */
export interface FollowerCalls {
  leader: ObservedNode;
  follower: ObservedNode;
  sent: readonly ObservedCall[];
  /** The RPCs that the follower received in the last 2 s. */
  recent: readonly ObservedCall[];
}

/** Gathers what the newest leader of a Raft run has sent to each follower, and reads the numbers in those RPCs. */
export function findNewestLeader(ending: Ending): ObservedNode | undefined {
  const leaders = ending.up.filter(({ isLeader }) => isLeader);
  return maxBy(leaders, ({ term }) => term);
}

/** Returns the leader's RPCs to each other running server. */
export function findLinks(ending: Ending, leader: ObservedNode): FollowerCalls[] {
  const isOfTerm = ({ request, isByLeader }: ObservedCall) =>
    request === undefined ? isByLeader : request.kind !== "vote" && request.term === leader.term;
  const calls = ending.rpcs.filter((call) => call.send.server === leader.id && isOfTerm(call));
  return ending.up
    .filter((each) => each !== leader)
    .map((follower) => {
      const sent = calls.filter(({ send }) => send.to === follower.id);
      const recent = sent.filter(({ delivery }) => delivery !== undefined && ending.isRecent(delivery.at));
      return { leader, follower, sent, recent };
    });
}

/** Returns the commands that a leader has accepted in its current term. */
export function findAccepted(ending: Ending, { id, term }: ObservedNode): EventOf<"started">[] {
  return ending.eventsOf("started", id).filter((each) => each.isLeader && each.term === term);
}

/** Returns the last index that a call's reply confirms, or 0 unless it is a successful AppendEntries. */
export function confirmedBy({ request, reply }: ObservedCall): number {
  return request?.kind === "append" && reply?.isSuccess === true ? endOf(request)! : 0;
}
