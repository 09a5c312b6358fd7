/** Finds replies in which a follower confirms more entries than its leader sent it (Raft Figure 2, matchIndex). */
import type { EventOf } from "../../engine/trace/event";
import { endOf } from "./message";
import type { World } from "./world";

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

export function claimsIn(world: World): Claim[] {
  const returned = new Map<number, number>();
  for (const event of world.events) if (event.kind === "return") returned.set(event.call, event.n);
  return world.events.flatMap((at) => {
    const heard = at.kind === "answer" ? returned.get(at.call) : undefined;
    if (at.kind !== "answer" || heard === undefined) return [];
    const request = world.requestOf(at);
    const [sent, { yes, upTo }] = [endOf(request), world.replyOf(at)];
    if (request === undefined || sent === undefined || upTo === undefined || upTo <= sent || yes === false) return [];
    return [{ at, heard, term: request.term, upTo, sent }];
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
