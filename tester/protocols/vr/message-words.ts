/** Describes Viewstamped Replication messages for a failure's list of events. */
import type { MessageWords } from "../../engine/trace/event-describer";
import { parseRequest, parseReply } from "./message";
import { numbers } from "./numbers";

export const messageWords: MessageWords = {
  numbers,
  state: ({ term, isLeader }, who) => `${who} is ${isLeader ? "primary of" : "in"} view ${term}`,

  request({ method, args }, who, whom) {
    const { name, view, opNumber, lastNormalView } = parseRequest(method, args) ?? {};
    switch (name) {
      case "prepare":
        return `${who}, primary of view ${view}, sends ${whom} operation ${opNumber}`;
      case "commit":
        return `${who}, primary of view ${view}, tells ${whom} what is committed`;
      case "startViewChange":
        return `${who} asks ${whom} to change to view ${view}`;
      case "doViewChange":
        return `${who} sends ${whom} its log for view ${view}: up to ${opNumber ?? "?"}, last normal view ${lastNormalView ?? "?"}`;
      case "startView":
        return `${who} tells ${whom} that view ${view} has begun`;
      case "recovery":
        return `${who} is recovering, and asks ${whom} for the log`;
      default:
        return undefined;
    }
  },

  reply({ reply }, send, who, whom) {
    const { name } = (send && parseRequest(send.method, send.args)) ?? {};
    const parsedReply = parseReply(reply);
    if (name === undefined || name === "startViewChange" || name === "doViewChange") return undefined;
    if (parsedReply === undefined) return `${who} doesn't reply to ${whom}`;
    if (name === "recovery") return `${who}, in view ${parsedReply.view}, answers ${whom}'s Recovery`;
    if (name === "other") return undefined;
    return `${who} replies to ${whom} in view ${parsedReply.view}: it has all operations up to ${parsedReply.opNumber}`;
  },
};
