/** Raft's messages in the form of Figure 2. parsing/messages.ts maps a submission's own field names to these types. */
import type { JsonText, NodeId } from "../../engine/trace/event";

/** A log entry from a message or a saved state. `command` is JSON text, or undefined if the entry shows no command. */
export interface ObservedEntry {
  term: number;
  command?: JsonText | undefined;
}

/** The index and term of a log's last entry. Both are 0 for an empty log. */
export interface LogEnd {
  index: number;
  term: number;
  /** The message's own fields, if it counts differently: `LastLogIndex 0, LastLogTerm -1`. */
  asSent?: string | undefined;
}

/** An index from a request, and the number that stood there. They differ if the program counts in its own way. */
export interface SentNumber {
  value: number;
  sent: number;
}

/** Returns the position after which an AppendEntries starts. */
export function previousOf({ prevLogIndex: index, prevLogTerm: term, asSent }: AppendRequest): LogEnd {
  return { index, term, asSent };
}

/** Whether one log is less up to date than another (Raft §5.4.1). */
export function isBehind(one: LogEnd, other: LogEnd): boolean {
  return one.term === other.term ? one.index < other.index : one.term < other.term;
}

/** Indices count from 1. */
export type RaftRequest =
  /** `log` is the end of the log that the candidate reports. Many Lab 2A programs don't send it. */
  | { kind: "vote"; term: number; candidate: NodeId; log?: LogEnd | undefined }
  | {
      kind: "append";
      term: number;
      prevLogIndex: number;
      prevLogTerm: number;
      asSent?: LogEnd["asSent"];
      entries: ObservedEntry[];
      /** Null if other messages carry the commit index. Undefined if this message's commit index can't be read. */
      leaderCommit: number | null | undefined;
    }
  /**
   * A leader's message with no log position. `isLoaded` is set if it may carry entries or a snapshot that we can't
   * read.
   */
  | { kind: "heartbeat"; term: number; isLoaded: boolean; leaderCommit?: number | null | undefined }
  // `texts` holds all the strings in the request, one of which is the snapshot.
  | { kind: "install"; term: number; lastIncludedIndex: number; lastIncludedTerm: number; texts: string[] };

export type VoteRequest = Extract<RaftRequest, { kind: "vote" }>;
export type AppendRequest = Extract<RaftRequest, { kind: "append" }>;
export type InstallRequest = Extract<RaftRequest, { kind: "install" }>;

/** A reply's term, and whether it grants the vote or reports success. Either may be unknown. */
export interface RaftReply {
  term?: number | undefined;
  isSuccess?: boolean | undefined;
  /** The last index that the follower claims to have from the leader, if the reply includes one. */
  upTo?: number | undefined;
}

/** Whether a message may carry entries or a snapshot that can't be read. */
export function mayCarryMore(request: RaftRequest | undefined): boolean {
  return request === undefined || (request.kind === "heartbeat" && request.isLoaded);
}

/** Some programs use a large negative index for "no previous entry". Their entries then start at index 1. */
export function endOfAppend({ prevLogIndex, entries }: AppendRequest): number {
  return Math.max(0, prevLogIndex) + entries.length;
}

/** Returns the last index that an AppendEntries or InstallSnapshot covers, or undefined for other messages. */
export function endOf(request: RaftRequest | undefined): number | undefined {
  if (request?.kind === "install") return request.lastIncludedIndex;
  return request?.kind === "append" ? endOfAppend(request) : undefined;
}
