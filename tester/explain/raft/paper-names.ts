/** Reads messages by the field names of Figure 2, ignoring case, because Go programs write `VoteGranted`. */
import { fieldsOf } from "../../engine/trace/json-text";
import type { Fields } from "./reading/json";

const OF_REQUESTS = ["term", "candidateId", "prevLogIndex", "entries", "leaderCommit"];
const OF_REPLIES = ["voteGranted", "success"];
const OF_ENTRIES = ["command", "index"];
const NAMES = new Map([...OF_REQUESTS, ...OF_REPLIES, ...OF_ENTRIES].map((name) => [name.toLowerCase(), name]));

export function withPaperNames(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [NAMES.get(name.toLowerCase()) ?? name, value]),
  );
}

export function paperFieldsOf(json: string): Fields {
  return withPaperNames(fieldsOf(json));
}
