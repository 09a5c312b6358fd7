/**
 * The Raft diagnosis's model of a run: its parsed messages and saves, what of them can be read, and the state of each
 * server and RPC. That state starts empty, and playback.ts updates it turn by turn.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { JsonText, NodeId, TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { votersAtStart } from "../../protocols/protocols";
import { ConfirmedParse } from "./confirming/confirmed-parse";
import { Memory } from "./memory";
import type { SentNumber } from "./message";
import { ObservedNode, type ObservedCall } from "./observed-node";

export class World extends ConfirmedParse {
  readonly observedNodes = new Map<NodeId, ObservedNode>();
  override readonly calls = new Map<number, ObservedCall>();
  /** Whether the replies to RequestVote and to AppendEntries can be read. True if there are no such replies. */
  readonly canReadVoteReplies: boolean;
  readonly canReadAppendReplies: boolean;
  /** Whether some entries can't be read, in which case we can't tell what a successful reply confirms. */
  readonly hasGaps: boolean;
  /** Which of Figure 2's requests can be read in this run. */
  readonly canRead: { vote: boolean; append: boolean };
  /** The numbers of readable and unreadable saves. */
  saves = { read: 0, unread: 0 };

  /**
   * The voters up to the current event. A detector judges a count by all configurations so far, so that a mistake about
   * membership is never reported as a broken rule of Raft.
   */
  readonly voters = votersAtStart(this.events);
  readonly savedStates = this.parsed.savedStates;
  /** The last index of each snapshot that a service has passed to its Raft so far. */
  readonly snapshotEnds = new Map<string | undefined, number>();
  private readonly starts = Map.groupBy(this.eventsOf("start"), ({ command }) => command);

  /** The servers' fields, if a replay recorded them. */
  readonly memory: Memory;
  /** The saves of the turns after which a server's fields contradict its disk. They don't show its memory. */
  readonly misleadingSaves = new Set<number>();
  /** Whether the run has clients. The trace then doesn't show the calls to `start`. */
  readonly hasService = this.eventsOf("invoke").length > 0;

  constructor(trace: readonly TraceEvent[], states: readonly Inspected[] = []) {
    super(trace);
    this.memory = new Memory(this, trace, states);
    const { vote, append } = countMessages(this);
    this.canRead = { vote: vote.isSeen, append: append.isSeen };
    this.hasGaps = this.parsed.messages.hasGaps || this.unconfirmed.has("prevLogIndex");
    this.canReadVoteReplies = vote.unreadableReplies <= vote.readableReplies;
    this.canReadAppendReplies = append.unreadableReplies <= append.readableReplies && !this.hasGaps;
  }

  /** Adds to a leaderCommit, or another index from a request, the number that a student finds in her messages. */
  asSent(value: number, field: "index" | "commit"): SentNumber {
    return this.parsed.messages.asSent(value, field);
  }

  /** The RPCs so far, in the order in which they were sent. */
  get allCalls(): ObservedCall[] {
    return [...this.calls.values()];
  }

  /** Returns how often a command was passed to `start`. */
  timesStarted(command: JsonText): number {
    return this.starts.get(command)?.length ?? 0;
  }

  /**
   * Whether replies are sent as separate messages. If so, a server may reject by not replying, and late replies still
   * arrive.
   */
  get isOneWay(): boolean {
    return this.parsed.isOneWay;
  }

  /**
   * Returns the highest index held by a majority that includes this server, or 0. `others` has the other servers'
   * indices.
   */
  majorityIndexWith(others: readonly number[]): number {
    // `fewest` is the size of the smallest majority. This server is one of them, and positions count from 0, hence the
    // 2.
    return others.toSorted((a, b) => b - a)[this.voters.ever.fewest - 2] ?? 0;
  }

  server(id: NodeId): ObservedNode {
    return getOrInsert(this.observedNodes, id, () => new ObservedNode(id, this.parsed.savesNothing));
  }
}

interface MessageCount {
  /** Whether any such request can be read. */
  isSeen: boolean;
  readableReplies: number;
  unreadableReplies: number;
}

/** Counts how many replies to RequestVote and to AppendEntries can be read in a Raft run. */
function countMessages(run: ConfirmedParse): Record<"vote" | "append", MessageCount> {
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
