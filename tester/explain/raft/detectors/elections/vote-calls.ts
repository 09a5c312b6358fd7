/** Finds the real vote requests in a turn. Pre-votes don't count. */
import type { EventOf } from "../../../../engine/trace/event";
import type { VoteRequest } from "../../message";
import type { SeenDelivery, SeenCall } from "../../seen";
import type { Scene } from "../../world";

export type VoteCall = SeenCall & { request: VoteRequest };
type DeliveredVoteCall = VoteCall & { delivery: SeenDelivery };

export function isVoteCall(call: SeenCall | undefined): call is VoteCall {
  return call?.request?.kind === "vote" && !call.isProbe;
}

/** Returns the first vote request that the server sends in this turn. */
export function candidacyIn({ turn, world }: Scene): VoteCall | undefined {
  return turn.effects.map((each) => (each.kind === "send" ? world.calls.get(each.call) : undefined)).find(isVoteCall);
}

/** Returns the vote request that a reply belongs to, if the server received it in its current incarnation. */
export function voteCallOf(answer: EventOf<"answer">, { world, now }: Scene): DeliveredVoteCall | undefined {
  const call = world.calls.get(answer.call);
  return isVoteCall(call) && call.delivery?.incarnation === now.incarnation ? (call as DeliveredVoteCall) : undefined;
}
