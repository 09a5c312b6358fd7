/** Reads messages using the field names of Figure 2. Case is ignored, because some programs write `VoteGranted`. */
import { parseFields } from "../../engine/trace/json-text";
import { type Fields, memoizeByText } from "./parsing/json";

const REQUEST_FIELDS = ["term", "candidateId", "prevLogIndex", "entries", "leaderCommit"];
const REPLY_FIELDS = ["voteGranted", "success"];
const ENTRY_FIELDS = ["command", "index"];
const NAMES = new Map([...REQUEST_FIELDS, ...REPLY_FIELDS, ...ENTRY_FIELDS].map((name) => [name.toLowerCase(), name]));

export function withPaperNames(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [NAMES.get(name.toLowerCase()) ?? name, value]),
  );
}

export const paperFieldsOf = memoizeByText((json): Fields => withPaperNames(parseFields(json)));
