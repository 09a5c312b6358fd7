/**
 * Tracks which entries one Raft server can know to be committed, from one boot to its next crash. The diagnosis blames
 * a server that applies an entry beyond them.
 */
import type { NodeId } from "../../../../engine/trace/event";
import { endOfAppend, type AppendRequest } from "../../message";
import { lastIndex, termOfEntry, type SavedState } from "../../saved-state";
import { isSettled, type ObservedNode, type ObservedCall } from "../../observed-node";

export class CommitKnowledge {
  /** Whether any message has reported a commit to the server. */
  hasHeardCommit = false;
  /** The latest term in which the server has followed a leader. */
  term = 0;
  /**
   * `matched` is the last index known to match that leader's log, and `leaderCommit` is the highest leaderCommit from
   * that leader.
   */
  matched = 0;
  leaderCommit = 0;
  /** The highest leaderCommit in any request, even in one that the server had to reject. */
  announced = 0;
  /** The last term that the server led, and the end of its log in that term. */
  lastLeadership: { term: number; end: number } | undefined;
  /** Set if the log lacks the entry at the newest AppendEntries' prevLogIndex. */
  lacking: { index: number; from: NodeId } | undefined;

  /** @param commit the highest index that the server may apply */
  constructor(public commit: number) {}

  /**
   * Returns what the server can know after a restart. Entries that matched the leader's log are on disk, so they still
   * match.
   */
  restart(snapshotIndex: number): CommitKnowledge {
    return Object.assign(new CommitKnowledge(snapshotIndex), { term: this.term, matched: this.matched });
  }

  raise(index: number): void {
    this.commit = Math.max(this.commit, index);
  }

  /** Records that the server leads. If no save shows its log, the log may end anywhere. */
  recordLeadership({ term, savedLog }: ObservedNode): void {
    this.lastLeadership = { term, end: savedLog === undefined ? Infinity : lastIndex(savedLog) };
  }

  /**
   * Records a request that has arrived. `wasQueued` means that it queued up during a pause, so the server's term and
   * log at the time are unknown.
   */
  recordRequest({ request, send }: ObservedCall, node: ObservedNode, wasQueued: boolean): void {
    if (request === undefined || request.kind === "vote") return;
    if (request.kind !== "install") this.announced = Math.max(this.announced, request.leaderCommit ?? 0);
    if (!wasQueued && request.term < node.term) return;
    if (request.kind === "install") {
      this.hasHeardCommit = true;
      return this.raise(request.lastIncludedIndex);
    }
    if (request.term > this.term) {
      this.term = request.term;
      this.matched = 0;
      this.leaderCommit = 0;
    }
    this.lacking = undefined;
    if (request.kind === "heartbeat") return this.recordLeaderCommit(request.leaderCommit);
    // The disk can show a mismatch only if it is settled, which means that the log in memory has no unsaved changes.
    if (!wasQueued && isSettled(node, send.call) && this.lacksPrevious(node.disk, request)) {
      this.lacking = { index: request.prevLogIndex, from: send.server };
      return;
    }
    this.matched = Math.max(this.matched, endOfAppend(request));
    this.recordLeaderCommit(request.leaderCommit);
  }

  /**
   * Applies Figure 2's rule for a follower's commit index. `null` means that this kind of message carries no commit
   * index.
   */
  private recordLeaderCommit(leaderCommit: number | null = 0): void {
    if (leaderCommit !== null) {
      this.hasHeardCommit ||= leaderCommit > 0;
      this.leaderCommit = Math.max(this.leaderCommit, leaderCommit);
    }
    this.raise(Math.min(this.leaderCommit, this.matched));
  }

  /**
   * Whether the log lacks the entry at prevLogIndex. Entries received earlier in this term count as present, even if
   * unsaved.
   */
  private lacksPrevious(disk: SavedState | undefined, { prevLogIndex: prev, prevLogTerm }: AppendRequest): boolean {
    return disk !== undefined && prev > disk.base && prev > this.matched && termOfEntry(disk, prev) !== prevLogTerm;
  }
}
