/**
 * Tracks how much of each leader's log its followers have acknowledged, which is the upper bound for matchIndex (Figure
 * 2). The diagnosis uses it to tell whether a leader committed too early.
 */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { endOf, endOfAppend } from "../../message";
import type { World } from "../../world";
import { EMPTY_STATE, lastIndex } from "../../saved-state";
import type { ObservedNode, ObservedCall } from "../../observed-node";

/** The highest index that each follower has acknowledged, by leader and term. */
class AcknowledgedIndices {
  private readonly byLeaderAndTerm = new Map<string, number[]>();

  record(leader: NodeId, term: number, follower: NodeId, index: number): void {
    const indices = this.of(leader, term);
    if (follower !== leader) indices[follower] = Math.max(indices[follower] ?? 0, index);
    this.byLeaderAndTerm.set(`${leader} ${term}`, indices);
  }

  /** Returns the followers' acknowledged indices, highest first. */
  indices(leader: NodeId, term: number): number[] {
    return Object.values(this.of(leader, term)).sort((a, b) => b - a);
  }

  holders(leader: NodeId, term: number, index: number): NodeId[] {
    return this.of(leader, term).flatMap((upTo, follower) => (upTo >= index ? follower : []));
  }

  private of(leader: NodeId, term: number): number[] {
    return this.byLeaderAndTerm.get(`${leader} ${term}`) ?? [];
  }
}

export class Acknowledgements {
  /** How far each follower has accepted the entries that the leader sent it. */
  readonly confirmed = new AcknowledgedIndices();
  /** Like `confirmed`, but also counts entries that a follower claims to have although the leader never sent them. */
  readonly claimed = new AcknowledgedIndices();

  /** Records an RPC whose reply has reached the leader. */
  recordReply(call: ObservedCall, leader: ObservedNode, world: World): void {
    const { request, reply } = call;
    const follower = call.send.to;
    if (request?.kind === "heartbeat")
      this.confirmed.record(leader.id, request.term, follower, confirmedBy(call, world));
    if (request === undefined || reply === undefined) return;
    const isInTerm = (reply.term ?? 0) <= request.term;
    if (request.kind === "install" && isInTerm) {
      this.confirmed.record(leader.id, request.term, follower, request.lastIncludedIndex);
    }
    // An unreadable reply may be a success, unless the follower has moved to a later term.
    if (request.kind !== "append" || !(reply.isSuccess ?? isInTerm)) return;
    const index = endOfAppend(request);
    this.confirmed.record(leader.id, request.term, follower, index);
    this.claimed.record(leader.id, request.term, follower, Math.max(index, reply.upTo ?? 0));
  }
}

/**
 * Returns the index that a heartbeat reply confirms. If duplicates got conflicting replies, assumes the follower's
 * whole log.
 */
function confirmedBy({ send, reply }: ObservedCall, world: World): number {
  if (reply === undefined || reply.upTo !== undefined || reply.term !== undefined) return reply?.upTo ?? 0;
  return lastIndex(world.server(send.to).disk ?? EMPTY_STATE);
}

/** A follower's reply that claims more entries than the leader's request reached. */
export interface Claim {
  at: EventOf<"answer">;
  /** The number of the event in which the reply reached the leader. */
  heard: number;
  term: number;
  /**
   * `upTo` is the last index that the follower claims to have, and `sent` is the last index in the leader's request.
   */
  upTo: number;
  sent: number;
}

/** Finds the replies that reached their leader and claim a higher index than their request covered. */
export function findClaims(world: World): Claim[] {
  const returned = new Map<number, number>();
  for (const event of world.events) if (event.kind === "return") returned.set(event.call, event.n);
  return world.events.flatMap((at) => {
    const returnedAt = at.kind === "answer" ? returned.get(at.call) : undefined;
    if (at.kind !== "answer" || returnedAt === undefined) return [];
    const request = world.requestOf(at);
    const sent = endOf(request);
    const { isSuccess, upTo } = world.replyOf(at);
    if (request === undefined || sent === undefined || upTo === undefined || upTo <= sent || isSuccess === false)
      return [];
    return [{ at, heard: returnedAt, term: request.term, upTo, sent }];
  });
}

/**
 * Whether the leader believed a follower's claim, so that its next AppendEntries starts after the claimed index. If it
 * didn't, the number in the reply may not be an index at all.
 */
export function isBelieved(world: World, { at: { server, to }, heard, upTo }: Claim): boolean {
  for (let n = heard; n < world.events.length; n++) {
    const event = world.events[n];
    if (event.kind !== "send" || event.server !== to || event.to !== server) continue;
    const request = world.requestOf(event);
    if (request?.kind === "append") return request.prevLogIndex >= upTo;
  }
  return false;
}
