/** Gathers what the newest leader of a Raft run has sent to each follower, and reads the numbers in those RPCs. */
import type { EventOf } from "../../../engine/trace/event";
import { endOf } from "../message";
import type { ObservedCall, ObservedNode } from "../observed-node";
import type { Ending } from "./ending";

/** The RPCs that the leader sent to one follower in its current term. */
export interface FollowerCalls {
  leader: ObservedNode;
  follower: ObservedNode;
  sent: readonly ObservedCall[];
  /** The RPCs that the follower received in the last 2 s. */
  recent: readonly ObservedCall[];
}

export function findNewestLeader(ending: Ending): ObservedNode | undefined {
  return ending.up
    .filter(({ isLeader }) => isLeader)
    .sort((a, b) => b.term - a.term)
    .at(0);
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
