/**
 * Defines how the timeline page draws a Raft run. It shows the state from Figure 2, and labels messages by their
 * content.
 */
import { parseFields } from "../../engine/trace/json-text";
import { methodName } from "../../engine/trace/event";
import { formatKnown, logWords, plainLabel, type Gist, type MessageToLabel, type Picture } from "../picture";
import { paperFieldsOf } from "./paper-names";
import type { Fields } from "./parsing/json";
import { raftServers, type ObservedRaftState } from "./server-tracker";

export const picture: Picture<ObservedRaftState> = {
  servers: raftServers,
  factsOf(state, nameOf) {
    const vote = formatKnown(state.votedFor, (node) => (node === null ? "–" : nameOf(node)));
    return [
      { name: "role", text: formatKnown(state.role) },
      { name: "term", text: formatKnown(state.term) },
      { name: "voted for", text: vote },
      { name: "log", text: logWords(state.log) },
      { name: "commit", text: formatKnown(state.commitIndex) },
      { name: "applied", text: formatKnown(state.lastApplied) },
      { name: "next", text: formatKnown(state.nextIndex) },
      { name: "match", text: formatKnown(state.matchIndex) },
    ];
  },
  labelOf,
  gistOf,
  progressOf({ nextIndex, matchIndex }, server) {
    const [next, match] = [nextIndex, matchIndex].map(({ value = "" }) => parseFields(value)[server]);
    if (typeof next !== "number") return undefined;
    return { next, match: typeof match === "number" ? match : undefined };
  },
  noteOf({ role, votedFor: { value } }, nameOf) {
    return role.value === "follower" && typeof value === "number" ? `voted for ${nameOf(value)}` : undefined;
  },
};

function gistOf({ part, json }: MessageToLabel): Gist | undefined {
  const { voteGranted, success, entries } = paperFieldsOf(json);
  if (part === "request") return Array.isArray(entries) ? (entries.length === 0 ? "heartbeat" : "entries") : undefined;
  const agrees = voteGranted ?? success;
  return typeof agrees === "boolean" ? (agrees ? "yes" : "no") : undefined;
}

function term(fields: Fields): string {
  return typeof fields.term === "number" ? ` t${fields.term}` : "";
}

/** Returns a label such as `requestVote t3` or `granted t3`, or a generic one if the fields differ from Figure 2's. */
function labelOf({ method, part, json }: MessageToLabel): string {
  const name = methodName(method);
  const fields = paperFieldsOf(json);
  if (part === "reply") {
    if (typeof fields.voteGranted === "boolean") return (fields.voteGranted ? "granted" : "refused") + term(fields);
    if (typeof fields.success === "boolean") return (fields.success ? "success" : "refused") + term(fields);
    if (method.startsWith("Raft.")) return `reply${term(fields)}`;
    return plainLabel({ method, part, json });
  }
  if (Array.isArray(fields.entries) && typeof fields.term === "number") {
    return fields.entries.length === 0
      ? `heartbeat${term(fields)}`
      : `${name}${term(fields)} +${fields.entries.length}`;
  }
  return method.startsWith("Raft.") ? name + term(fields) : plainLabel({ method, part, json });
}
