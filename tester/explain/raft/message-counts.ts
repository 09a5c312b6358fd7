/** Counts how many replies to RequestVote and to AppendEntries can be read in a Raft run. */
import type { ConfirmedParse } from "./confirming/confirmed-parse";

interface MessageCount {
  /** Whether any such request can be read. */
  isSeen: boolean;
  readableReplies: number;
  unreadableReplies: number;
}

export function countMessages(run: ConfirmedParse): Record<"vote" | "append", MessageCount> {
  const none = { isSeen: false, readableReplies: 0, unreadableReplies: 0 };
  const counts = { vote: { ...none }, append: { ...none } };
  for (const event of run.events) {
    if (event.kind !== "send" && event.kind !== "answer") continue;
    const kind = run.requestOf(event)?.kind;
    if (kind !== "vote" && kind !== "append") continue;
    counts[kind].isSeen = true;
    if (event.kind === "answer")
      counts[kind][run.replyOf(event).isSuccess === undefined ? "unreadableReplies" : "readableReplies"]++;
  }
  return counts;
}
