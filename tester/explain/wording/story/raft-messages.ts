/** Describes Raft's messages for the list of events that led to a failure. */
import type { EventOf } from "../../../engine/trace/event";
import type { MessageWords } from "../../../engine/trace/event-describer";
import { endOfAppend, type AppendRequest, previousOf } from "../../raft/message";
import type { World } from "../../raft/world";
import { describePosition, describeNumber } from "../raft/positions";
import { isCalledPreVote } from "./message-phrases";

/** A refusal's term is the voter's, unless the voter replied with one that it had already left. */
function describeRefusalTerms(asked: number, replied: number | undefined): string {
  if (replied === undefined) return "";
  return replied < asked ? ` in term ${asked}, but replies with term ${replied}` : ` in term ${replied}`;
}

export const messageWordsIn = (world: World): MessageWords => ({
  request(send, sender, receiver) {
    const request = world.requestOf(send);
    if (mayBeUnnamedPreVote(world, send)) return undefined;
    if (request?.kind === "vote") {
      const log = request.log && `, with a log that ends at index ${describePosition(request.log)}`;
      const asks = isCalledPreVote(send) ? `asks ${receiver} for a pre-vote` : `asks ${receiver} for its vote`;
      return `${sender} ${asks} in term ${request.term}${log ?? ""}`;
    }
    if (request?.kind === "append")
      return `${sender}, in term ${request.term}, sends ${receiver} ${describeAppend(request, world)}`;
    if (request?.kind === "install") {
      return `${sender}, in term ${request.term}, sends ${receiver} a snapshot up to index ${describeNumber(world.asSent(request.lastIncludedIndex, "index"))}`;
    }
    // A partly readable request may be a heartbeat or carry entries, so we don't describe it.
    return undefined;
  },

  reply(answer, send, sender, receiver) {
    if (send === undefined || mayBeUnnamedPreVote(world, send)) return undefined;
    const request = world.requestOf(send);
    const { isSuccess, term } = world.replyOf(answer);
    const inTerm = term === undefined ? "" : ` in term ${term}`;
    if (isSuccess === undefined) return undefined;
    if (request?.kind === "vote" && isCalledPreVote(send)) {
      return `${sender} ${isSuccess ? "would" : "wouldn't"} vote for ${receiver}`;
    }
    if (request?.kind === "vote") {
      return isSuccess
        ? `${sender} votes for ${receiver} in term ${request.term}`
        : `${sender} refuses to vote for ${receiver}${describeRefusalTerms(request.term, term)}`;
    }
    if (request?.kind !== "append") return undefined;
    const end = endOfAppend(request);
    return isSuccess
      ? `${sender} accepts ${receiver}'s entries up to index ${end}${inTerm}`
      : `${sender} rejects ${receiver}'s AppendEntries after index ${describeNumber(world.asSent(request.prevLogIndex, "index"))}${inTerm}`;
  },
});

/** A vote request for a term that its sender hasn't entered may be a pre-vote or a mistake, so it is only quoted. */
function mayBeUnnamedPreVote({ calls }: World, send: EventOf<"send">): boolean {
  const { mayBePreVote, request } = calls.get(send.call) ?? {};
  return mayBePreVote === true && request?.kind === "vote" && !isCalledPreVote(send);
}

function describeAppend(request: AppendRequest, world: World): string {
  const { prevLogIndex: prev, entries, leaderCommit } = request;
  const range = entries.length === 1 ? `entry ${prev + 1}` : `entries ${prev + 1} to ${prev + entries.length}`;
  const what = entries.length === 0 ? "an empty AppendEntries" : range;
  return `${what} after index ${describePosition(previousOf(request))}${typeof leaderCommit === "number" ? `, leaderCommit ${describeNumber(world.asSent(leaderCommit, "commit"))}` : ""}`;
}
