/** Describes Multi-Paxos messages for a failure's list of events. */
import type { MessageWords } from "../../engine/trace/event-describer";
import { parseReply, parseRequest, type SlotCommand } from "./message";
import { numbers } from "./numbers";

export const messageWords: MessageWords = {
  numbers,
  state: ({ term, isLeader }, who) => `${who} ${isLeader ? "leads with" : "has promised"} ballot ${term}`,

  request(send, who, whom) {
    const request = parseRequest(send);
    switch (request?.kind) {
      case "prepare":
        return `${who} asks ${whom} to promise ballot ${request.ballot}`;
      case "accept":
        return request.proposals.length === 0
          ? `${who}, with ballot ${request.ballot}, sends ${whom} a heartbeat`
          : `${who}, with ballot ${request.ballot}, proposes ${formatSlots(request.proposals)} to ${whom}`;
      case "decide":
        return `${who}, with ballot ${request.ballot}, sends ${whom} its decisions`;
      default:
        return undefined;
    }
  },

  reply({ reply }, send, who, whom) {
    const request = send && parseRequest(send);
    const parsedReply = parseReply(reply);
    if (request === undefined || parsedReply === undefined) return undefined;
    if (request.kind === "prepare" && parsedReply.promise !== undefined)
      return `${who} promises ballot ${request.ballot} to ${whom}`;
    if (parsedReply.promised > request.ballot || request.kind === "prepare") {
      return `${who} refuses ${whom}'s ballot ${request.ballot}: it has promised ballot ${parsedReply.promised}`;
    }
    if (request.kind === "decide") return `${who} has learned ${whom}'s decisions`;
    return request.proposals.length === 0 ? undefined : `${who} accepts ${formatSlots(request.proposals)} from ${whom}`;
  },
};

/** Returns `slot 3`, `slots 3 to 5`, or `3 slots from 3 to 9` if there are gaps. */
export function formatSlots(commands: readonly SlotCommand[]): string {
  const slots = [...new Set(commands.map(({ slot }) => slot))].sort((a, b) => a - b);
  const [first] = slots;
  const last = slots.at(-1)!;
  if (first === last) return `slot ${first}`;
  return `${last - first < slots.length ? "slots" : `${slots.length} slots from`} ${first} to ${last}`;
}
