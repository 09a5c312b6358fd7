/** Describes Raft's messages for the list of events that led to a failure. */
import type { EventOf } from "../../engine/trace/event";
import type { MessageWords } from "../../engine/trace/event-describer";
import { isCalledPreVote } from "../message-phrases";
import { endOfAppend, positionWords, previousWords, type AppendRequest } from "./message";
import type { World } from "./world";

/** A refusal's term is the voter's, unless the voter replied with one that it had already left. */
function refusalTerms(asked: number, replied: number | undefined): string {
  if (replied === undefined) return "";
  return replied < asked ? ` in term ${asked}, but replies with term ${replied}` : ` in term ${replied}`;
}

export const messageWordsIn = (world: World): MessageWords => ({
  request(send, who, whom) {
    const request = world.requestOf(send);
    if (isUnnamedProbe(world, send)) return undefined;
    if (request?.kind === "vote") {
      const log = request.log && `, with a log that ends at index ${positionWords(request.log)}`;
      const asks = isCalledPreVote(send) ? `asks ${whom} for a pre-vote` : `asks ${whom} for its vote`;
      return `${who} ${asks} in term ${request.term}${log ?? ""}`;
    }
    if (request?.kind === "append")
      return `${who}, in term ${request.term}, sends ${whom} ${appendWords(request, world)}`;
    if (request?.kind === "install") {
      return `${who}, in term ${request.term}, sends ${whom} a snapshot up to index ${world.numberWords(request.lastIncludedIndex, "index")}`;
    }
    // A partly readable request may be a heartbeat or carry entries, so we don't describe it.
    return undefined;
  },

  reply(answer, send, who, whom) {
    if (send === undefined || isUnnamedProbe(world, send)) return undefined;
    const request = world.requestOf(send);
    const { yes, term } = world.replyOf(answer);
    const inTerm = term === undefined ? "" : ` in term ${term}`;
    if (yes === undefined) return undefined;
    if (request?.kind === "vote" && isCalledPreVote(send)) {
      return `${who} ${yes ? "would" : "wouldn't"} vote for ${whom}`;
    }
    if (request?.kind === "vote") {
      return yes
        ? `${who} votes for ${whom} in term ${request.term}`
        : `${who} refuses to vote for ${whom}${refusalTerms(request.term, term)}`;
    }
    if (request?.kind !== "append") return undefined;
    const end = endOfAppend(request);
    return yes
      ? `${who} accepts ${whom}'s entries up to index ${end}${inTerm}`
      : `${who} rejects ${whom}'s AppendEntries after index ${world.numberWords(request.prevLogIndex, "index")}${inTerm}`;
  },
});

/** A vote request for a term that its sender hasn't entered may be a pre-vote or a mistake, so it is only quoted. */
function isUnnamedProbe({ calls }: World, send: EventOf<"send">): boolean {
  const { isProbe, request } = calls.get(send.call) ?? {};
  return isProbe === true && request?.kind === "vote" && !isCalledPreVote(send);
}

function appendWords(request: AppendRequest, world: World): string {
  const { prevLogIndex: prev, entries, leaderCommit } = request;
  const range = entries.length === 1 ? `entry ${prev + 1}` : `entries ${prev + 1} to ${prev + entries.length}`;
  const what = entries.length === 0 ? "an empty AppendEntries" : range;
  return `${what} after index ${previousWords(request)}${typeof leaderCommit === "number" ? `, leaderCommit ${world.numberWords(leaderCommit, "commit")}` : ""}`;
}
