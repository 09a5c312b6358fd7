/**
 * Raft for Labs 2A-2D, 6A and 6B. Model-written, from the READMEs and the student docs alone.
 *
 * - There is no pre-vote. A server that leads, or has just heard from a leader, ignores requests for votes.
 * - The leader batches entries for a few milliseconds, and sends a bounded number in each message. Each follower has
 *   one batch or snapshot in flight, and gets empty heartbeats until it answers.
 * - The leader never stops sending to removed servers, and refuses to add a server until it has caught up.
 * - A server that missed its removal may be many terms ahead. Its replies depose the leader only if the leader is asked
 *   to add it (it can't catch up otherwise), or has lost its majority (its idea of the voters may be out of date).
 *   Meanwhile, the leader's heartbeats tell it that it was removed, which stops its term from growing.
 */
import { isVoterChange } from "raftlab";
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

const HEARTBEAT_MS = 100;
const MIN_ELECTION_MS = 300;
const MAX_ELECTION_MS = 600;
const BATCH_MS = 4;
const MAX_BATCH_ENTRIES = 48;
/** How long the leader relies on what it has noted about a follower. */
const RECENT_MS = 600;
const NEVER = -Infinity;

interface LogEntry {
  term: number;
  command: Json;
}

interface RequestVoteArgs {
  term: number;
  candidateId: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

interface RequestVoteReply {
  term: number;
  voteGranted: boolean;
}

interface AppendEntriesArgs {
  term: number;
  leaderId: number;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: LogEntry[];
  leaderCommit: number;
  /** The leader knows that the receiver's removal is committed. */
  isRemoved: boolean;
}

interface InstallSnapshotArgs {
  term: number;
  leaderId: number;
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  voters: number[];
  data: string;
}

/** Also the reply of InstallSnapshot. */
interface AppendEntriesReply {
  term: number;
  success: boolean;
  /** If the logs don't match: the index that the leader should send next. */
  conflictIndex?: number;
}

/** The voters, and the index of the change or snapshot that names them. */
interface Configuration {
  index: number;
  voters: number[];
}

/** The last entry of the snapshot, and the voters at that entry. */
interface LogBase extends Configuration {
  term: number;
}

interface SavedState {
  currentTerm: number;
  votedFor: number | null;
  base: LogBase;
  log: LogEntry[];
}

/** What a leader knows about one follower, in one term. */
class Follower {
  matchIndex = 0;
  requestsSent = 0;
  /** The number of the unanswered request that carries entries or a snapshot. */
  inFlight: number | undefined;
  answeredAt = performance.now();
  /** When it last acknowledged all that was committed at the time of the request. */
  caughtUpAt = NEVER;
  /** When the leader last refused to add it because it was behind. */
  wantedAt = NEVER;

  constructor(
    readonly id: number,
    public nextIndex: number,
  ) {}
}

function isRecent(time: number, withinMs = RECENT_MS): boolean {
  return performance.now() - time < withinMs;
}

function without(servers: number[], others: number[]): number[] {
  return servers.filter((server) => !others.includes(server));
}

export class Raft {
  private currentTerm = 0;
  private votedFor: number | null = null;
  private base: LogBase;
  private log: LogEntry[] = [];

  private role: "follower" | "candidate" | "leader" = "follower";
  /** Always equals `configAt(lastIndex)`. */
  private config: Configuration;
  /** Entries are applied as they are committed, so this is also Figure 2's `lastApplied`. */
  private commitIndex: number;
  /** Indexed by server. The leader's own slot is unused. */
  private followers: Follower[] = [];
  private heardLeaderAt = NEVER;
  private isKilled = false;

  private electionTimer: ReturnType<typeof setTimeout> | undefined;
  private heartbeatTimer: ReturnType<typeof setTimeout> | undefined;
  private batchTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    protected readonly peers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly applyCh: ApplyCh,
  ) {
    this.base = { index: 0, term: 0, voters: [...peers.keys()] };
    const saved = persister.readRaftState();
    if (saved !== undefined) this.readPersist(saved);
    this.commitIndex = this.base.index;
    this.config = this.configAt(this.lastIndex);
    this.resetElectionTimer();
  }

  // The service's interface

  getState(): RaftState {
    return { term: this.currentTerm, isLeader: this.role === "leader" };
  }

  start(command: Json): StartResult {
    const term = this.currentTerm;
    if (this.role !== "leader" || (isVoterChange(command) && !this.admitChange(command.voters))) {
      return { index: -1, term, isLeader: false };
    }
    this.append({ term, command });
    this.persist();
    this.batchTimer ??= setTimeout(() => this.flushBatch(), BATCH_MS);
    return { index: this.lastIndex, term, isLeader: true };
  }

  snapshot(index: number, snapshot: string): void {
    if (this.isKilled || index <= this.base.index || index > this.commitIndex) return;
    this.compact({ index, term: this.termAt(index), voters: this.configAt(index).voters }, snapshot);
  }

  kill(): void {
    this.isKilled = true;
    this.becomeFollower();
    clearTimeout(this.electionTimer);
  }

  // The log and the disk

  private get lastIndex(): number {
    return this.base.index + this.log.length;
  }

  private position(index: number): number {
    return index - this.base.index - 1;
  }

  private termAt(index: number): number {
    return index === this.base.index ? this.base.term : this.log[this.position(index)].term;
  }

  /** Whether this server has a leader's entry. What the snapshot covers is committed, so it always matches. */
  private has(index: number, term: number): boolean {
    return index <= this.base.index || (index <= this.lastIndex && this.termAt(index) === term);
  }

  private append(entry: LogEntry): void {
    this.log.push(entry);
    if (isVoterChange(entry.command)) this.config = { index: this.lastIndex, voters: entry.command.voters };
  }

  private truncateFrom(index: number): void {
    this.log.length = this.position(index);
    if (this.config.index >= index) this.config = this.configAt(this.lastIndex);
  }

  private compact(base: LogBase, snapshot: string): void {
    this.log = this.has(base.index, base.term) ? this.log.slice(this.position(base.index + 1)) : [];
    this.base = base;
    this.config = this.configAt(this.lastIndex);
    this.persist(snapshot);
  }

  private commitUpTo(last: number): void {
    while (this.commitIndex < last) {
      const index = ++this.commitIndex;
      this.applyCh.send({ index, command: this.log[this.position(index)].command });
    }
  }

  protected persist(snapshot?: string): void {
    const { currentTerm, votedFor, base, log } = this;
    this.persister.save(JSON.stringify({ currentTerm, votedFor, base, log } satisfies SavedState), snapshot);
  }

  protected readPersist(saved: string): void {
    const state = JSON.parse(saved) as SavedState;
    this.currentTerm = state.currentTerm;
    this.votedFor = state.votedFor;
    this.base = state.base;
    this.log = state.log;
  }

  // Membership

  private configAt(last: number): Configuration {
    for (let index = last; index > this.base.index; index--) {
      const { command } = this.log[this.position(index)];
      if (isVoterChange(command)) return { index, voters: command.voters };
    }
    return this.base;
  }

  private get isChangeOpen(): boolean {
    return this.config.index > this.commitIndex;
  }

  private isVoter(server: number): boolean {
    return this.config.voters.includes(server);
  }

  /** Whether the removal of `server` is known to be committed. Only the newest change can be open. */
  private isRemoved(server: number): boolean {
    if (this.isVoter(server)) return false;
    return !this.isChangeOpen || !this.configAt(this.config.index - 1).voters.includes(server);
  }

  private isMajority(counts: (server: number) => boolean): boolean {
    return 2 * this.config.voters.filter(counts).length > this.config.voters.length;
  }

  private admitChange(voters: number[]): boolean {
    const added = without(voters, this.config.voters);
    if (added.length + without(this.config.voters, voters).length > 1) return false;
    if (this.isChangeOpen || this.termAt(this.commitIndex) !== this.currentTerm) return false;
    return added.every((server) => this.admitVoter(this.followers[server]));
  }

  /** Admits a server that has caught up, and otherwise notes that it is wanted. */
  private admitVoter(follower: Follower): boolean {
    const isCaughtUp = follower.matchIndex >= this.commitIndex || isRecent(follower.caughtUpAt);
    follower.wantedAt = isCaughtUp ? NEVER : performance.now();
    return isCaughtUp;
  }

  /** Whether a later term in a reply from `server` counts. See the top of this file. */
  private heedsTermOf(server: number): boolean {
    if (this.isVoter(server)) return true;
    if (this.role !== "leader") return false;
    const hasMajority = this.isMajority((voter) => voter === this.me || isRecent(this.followers[voter].answeredAt));
    return !hasMajority || isRecent(this.followers[server].wantedAt);
  }

  // Terms and elections

  private observeTerm(term: number): void {
    if (term <= this.currentTerm) return;
    this.currentTerm = term;
    this.votedFor = null;
    this.becomeFollower();
    this.persist();
  }

  /** Takes note of a reply's term, and returns whether both request and reply belong to the current term. */
  private acceptReply(server: number, sentTerm: number, replyTerm: number): boolean {
    if (this.isKilled) return false;
    if (this.heedsTermOf(server)) this.observeTerm(replyTerm);
    return sentTerm === this.currentTerm && replyTerm === this.currentTerm;
  }

  private becomeFollower(): void {
    if (this.role === "leader") {
      clearInterval(this.heartbeatTimer);
      this.resetElectionTimer();
    }
    this.role = "follower";
  }

  private resetElectionTimer(): void {
    clearTimeout(this.electionTimer);
    const delayMs = MIN_ELECTION_MS + Math.random() * (MAX_ELECTION_MS - MIN_ELECTION_MS);
    this.electionTimer = setTimeout(() => this.startElection(), delayMs);
  }

  private startElection(): void {
    if (this.isKilled) return;
    this.resetElectionTimer();
    if (this.isRemoved(this.me)) return;
    this.role = "candidate";
    this.currentTerm++;
    this.votedFor = this.me;
    this.persist();
    const votes = new Set<number>();
    for (const server of without(this.config.voters, [this.me])) void this.askForVote(server, votes);
    this.countVote(this.me, votes);
  }

  private async askForVote(server: number, votes: Set<number>): Promise<void> {
    const term = this.currentTerm;
    const args = { term, candidateId: this.me, lastLogIndex: this.lastIndex, lastLogTerm: this.termAt(this.lastIndex) };
    const reply = await this.peers[server].call<RequestVoteReply>("Raft.requestVote", args);
    if (reply && this.acceptReply(server, term, reply.term) && reply.voteGranted) this.countVote(server, votes);
  }

  private countVote(server: number, votes: Set<number>): void {
    votes.add(server);
    if (this.role === "candidate" && this.isMajority((voter) => votes.has(voter))) this.becomeLeader();
  }

  requestVote(args: RequestVoteArgs): RequestVoteReply {
    const hasLeader = this.role === "leader" || isRecent(this.heardLeaderAt, MIN_ELECTION_MS);
    if (this.isKilled || hasLeader) return { term: this.currentTerm, voteGranted: false };
    this.observeTerm(args.term);
    const voteGranted = this.mayVoteFor(args);
    if (voteGranted) {
      this.votedFor = args.candidateId;
      this.persist();
      this.resetElectionTimer();
    }
    return { term: this.currentTerm, voteGranted };
  }

  private mayVoteFor({ term, candidateId, lastLogIndex, lastLogTerm }: RequestVoteArgs): boolean {
    if (term < this.currentTerm || (this.votedFor !== null && this.votedFor !== candidateId)) return false;
    const ownTerm = this.termAt(this.lastIndex);
    return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= this.lastIndex);
  }

  // The leader

  private becomeLeader(): void {
    this.role = "leader";
    clearTimeout(this.electionTimer);
    this.followers = this.peers.map((_, server) => new Follower(server, this.lastIndex + 1));
    this.heartbeatTimer = setInterval(() => this.sendHeartbeats(), HEARTBEAT_MS);
    this.sendHeartbeats();
  }

  private get others(): Follower[] {
    return this.followers.filter(({ id }) => id !== this.me);
  }

  private sendHeartbeats(): void {
    for (const follower of this.others) {
      if (!this.sendMissing(follower)) this.sendEntries(follower, 0);
    }
  }

  private flushBatch(): void {
    this.batchTimer = undefined;
    if (this.role !== "leader") return;
    for (const follower of this.others) this.sendMissing(follower);
    this.advanceCommit();
  }

  /** Sends the next batch or the snapshot, if one is due. Returns whether it did. */
  private sendMissing(follower: Follower): boolean {
    if (follower.inFlight !== undefined || follower.nextIndex > this.lastIndex) return false;
    if (follower.nextIndex <= this.base.index) this.sendSnapshot(follower);
    else this.sendEntries(follower, MAX_BATCH_ENTRIES);
    follower.inFlight = follower.requestsSent;
    return true;
  }

  private sendEntries(follower: Follower, limit: number): void {
    const prevLogIndex = Math.max(follower.nextIndex - 1, this.base.index);
    const first = this.position(prevLogIndex + 1);
    const entries = this.log.slice(first, first + limit);
    const call = this.peers[follower.id].call("Raft.appendEntries", {
      term: this.currentTerm,
      leaderId: this.me,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries,
      leaderCommit: this.commitIndex,
      isRemoved: this.isRemoved(follower.id),
    });
    void this.track(follower, prevLogIndex + entries.length, call);
  }

  private sendSnapshot(follower: Follower): void {
    const call = this.peers[follower.id].call("Raft.installSnapshot", {
      term: this.currentTerm,
      leaderId: this.me,
      lastIncludedIndex: this.base.index,
      lastIncludedTerm: this.base.term,
      voters: this.base.voters,
      data: this.persister.readSnapshot()!,
    });
    void this.track(follower, this.base.index, call);
  }

  /** Numbers a request that ends at index `last`, and handles its reply. */
  private async track(follower: Follower, last: number, call: Promise<AppendEntriesReply | undefined>): Promise<void> {
    const { currentTerm: sentTerm, commitIndex: sentCommit } = this;
    const request = ++follower.requestsSent;
    const reply = await call;
    if (!reply || !this.acceptReply(follower.id, sentTerm, reply.term) || this.role !== "leader") return;
    follower.answeredAt = performance.now();
    // If a later heartbeat is answered first, the batch or its reply was probably lost.
    if (request >= (follower.inFlight ?? 0)) follower.inFlight = undefined;
    if (reply.success) this.recordMatch(follower, last, sentCommit);
    else if (reply.conflictIndex === undefined) return;
    else follower.nextIndex = Math.max(follower.matchIndex + 1, Math.min(follower.nextIndex, reply.conflictIndex));
    if (this.role === "leader") this.sendMissing(follower);
  }

  private recordMatch(follower: Follower, index: number, sentCommit: number): void {
    follower.matchIndex = Math.max(follower.matchIndex, index);
    follower.nextIndex = Math.max(follower.nextIndex, index + 1);
    if (index >= sentCommit) follower.caughtUpAt = performance.now();
    this.advanceCommit();
  }

  private advanceCommit(): void {
    const matches = this.config.voters.map((id) => (id === this.me ? this.lastIndex : this.followers[id].matchIndex));
    const index = matches.sort((a, b) => b - a)[Math.floor(matches.length / 2)];
    if (index <= this.commitIndex || this.termAt(index) !== this.currentTerm) return;
    this.commitUpTo(index);
    if (!this.isRemoved(this.me)) return;
    this.sendHeartbeats(); // Announce the commit before leaving.
    this.becomeFollower();
  }

  // The follower

  /** Follows the sender of a request, unless it is out of date. Returns whether it did. */
  private acceptLeader(term: number): boolean {
    if (this.isKilled || term < this.currentTerm) return false;
    this.observeTerm(term);
    this.becomeFollower();
    this.heardLeaderAt = performance.now();
    this.resetElectionTimer();
    return true;
  }

  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    if (!this.acceptLeader(args.term)) {
      if (args.isRemoved && this.role !== "leader") this.resetElectionTimer();
      return { term: this.currentTerm, success: false };
    }
    if (!this.has(args.prevLogIndex, args.prevLogTerm)) {
      return { term: this.currentTerm, success: false, conflictIndex: this.findConflict(args.prevLogIndex) };
    }
    this.merge(args.prevLogIndex + 1, args.entries);
    this.commitUpTo(Math.min(args.leaderCommit, args.prevLogIndex + args.entries.length));
    return { term: this.currentTerm, success: true };
  }

  /** Returns the index after the log, or the first uncommitted index of the term that doesn't match. */
  private findConflict(mismatch: number): number {
    if (mismatch > this.lastIndex) return this.lastIndex + 1;
    let index = mismatch;
    while (index - 1 > this.commitIndex && this.termAt(index - 1) === this.termAt(mismatch)) index--;
    return index;
  }

  private merge(firstIndex: number, entries: LogEntry[]): void {
    const firstNew = entries.findIndex((entry, offset) => !this.has(firstIndex + offset, entry.term));
    if (firstNew === -1) return;
    this.truncateFrom(firstIndex + firstNew);
    for (const entry of entries.slice(firstNew)) this.append(entry);
    this.persist();
  }

  installSnapshot(args: InstallSnapshotArgs): AppendEntriesReply {
    const { lastIncludedIndex: index, lastIncludedTerm: term, voters, data } = args;
    const success = this.acceptLeader(args.term);
    if (success && index > this.commitIndex) {
      this.compact({ index, term, voters }, data);
      this.commitIndex = index;
      this.applyCh.send({ snapshot: data, snapshotIndex: index, snapshotTerm: term });
    }
    return { term: this.currentTerm, success };
  }
}
