/** Tells a student which parts of her messages or saved state the tester can't read. */
import type { UnreadablePart } from "../../raft/unreadable-parts";
import type { Wording } from "../wording";

export const OWN_INDICES_NOTE =
  "The log and the service use different indices for the same command, so the tester can't look for mistakes in the log.";

export const UNREADABLE_PARTS: Wording<UnreadablePart> = {
  /** The tester can't confirm how this program encodes leaderCommit, so it doesn't look for mistakes there. */
  unconfirmed: ({ fields }) => {
    const names = new Intl.ListFormat("en").format(
      fields.map((field) => (field === "compaction" ? "a compacted log" : field)),
    );
    return `The tester can't confirm how this program encodes ${names}, so it doesn't look for mistakes there.`;
  },
  messages: () =>
    "The tester can't read the servers' messages, so it can't see votes and entries. It looks for the names in Figure 2 (term, candidateId, prevLogIndex …).",
  "leader-messages": () => "The tester can't read what leaders send, so it can't see entries.",
  "some-entries": () => "The tester can't read everything that leaders send, so it can't see what followers accept.",
  "vote-replies": () =>
    "The tester can't read the replies to vote requests, so it can't see who got which vote. It looks for voteGranted.",
  "append-replies": () =>
    "The tester can't read the replies to AppendEntries, so it can't see what followers accept. It looks for success.",
  "saved-indices": () =>
    "The tester can't work out the indices of the saved log entries, so it can't see what is on disk.",
  "saved-state": ({ isJson }) =>
    `The tester can't read the saved state, so it can't see what is on disk. It looks for ${isJson ? "JSON with" : "the encoded values of"} currentTerm, votedFor and log.`,
  "own-indices": () => OWN_INDICES_NOTE,
};
