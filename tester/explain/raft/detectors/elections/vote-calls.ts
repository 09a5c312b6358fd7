/**
 * Finds the real vote requests in a turn (a server's handling of one event), for the election detectors. Pre-votes
 * don't count.
 */
import type { VoteRequest } from "../../message";
import type { ObservedCall } from "../../observed-node";
import type { Scene } from "../detector";

export type VoteCall = ObservedCall & { request: VoteRequest };

export function isVoteCall(call: ObservedCall | undefined): call is VoteCall {
  return call?.request?.kind === "vote" && !call.mayBePreVote;
}

/** Returns the first vote request that the server sends in this turn. */
export function candidacyIn({ turn, world }: Scene): VoteCall | undefined {
  return turn.effects.map((each) => (each.kind === "send" ? world.calls.get(each.call) : undefined)).find(isVoteCall);
}
