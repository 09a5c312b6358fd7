import { isVoterChange } from "raftlab";
import type { ApplyCh, ApplyMsg, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

interface LogEntry {
  term: number;
  command: Json;
}

/** A set of voters, and the index from which it holds. */
interface Configuration {
  index: number;
  voters: number[];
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

interface InstallSnapshotArgs {
  term: number;
  leaderId: number;
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  lastIncludedVoters: number[];
  data: string;
}

interface InstallSnapshotReply {
  term: number;
}

interface AppendEntriesArgs {
  term: number;
  leaderId: number;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: LogEntry[];
  leaderCommit: number;
}

interface AppendEntriesReply {
  term: number;
  success: boolean;
  /** On a rejection: the index from which the leader should retry (end of §5.3). */
  retryFrom?: number;
}

const HEARTBEAT_MS = 100;
const ELECTION_TIMEOUT_MIN_MS = 250;
const ELECTION_TIMEOUT_MAX_MS = 500;

/** Raft as specified in Figure 2, with the membership changes of chapter 4 of the dissertation. */
export class Raft {
  private role: "follower" | "candidate" | "leader" = "follower";
  private killed = false;
  private electionTimer: ReturnType<typeof setTimeout> | undefined;
  private heartbeatTimer: ReturnType<typeof setTimeout> | undefined;

  // Persistent state.
  private currentTerm = 0;
  private votedFor: number | null = null;
  /** The entries after the snapshot. */
  private log: LogEntry[] = [];
  /** The last entry that the snapshot covers; 0 if there is no snapshot. */
  private lastIncludedIndex = 0;
  private lastIncludedTerm = 0;
  private lastIncludedVoters: number[];

  // Volatile state.
  private commitIndex = 0;
  private lastApplied = 0;
  private heardLeaderAt = -Infinity;
  /** The newest configuration in the log, committed or not. */
  private configuration: Configuration;

  // Volatile state on leaders.
  private nextIndex: number[] = [];
  private matchIndex: number[] = [];

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.lastIncludedVoters = peers.map((_, peer) => peer);
    this.readPersist();
    this.configuration = this.configurationAt(this.lastLogIndex());
    this.resetElectionTimer();
  }

  start(command: Json): StartResult {
    const term = this.currentTerm;
    if (this.role !== "leader" || this.killed) return { index: 0, term, isLeader: false };
    if (isVoterChange(command) && !this.mayChangeTo(command.voters)) return { index: 0, term, isLeader: false };
    this.log.push({ term, command });
    if (isVoterChange(command)) this.configuration = { index: this.lastLogIndex(), voters: command.voters };
    this.persist();
    this.matchIndex[this.me] = this.lastLogIndex();
    this.advanceCommitIndex();
    this.replicateToAll();
    return { index: this.lastLogIndex(), term, isLeader: true };
  }

  getState(): RaftState {
    return { term: this.currentTerm, isLeader: this.role === "leader" };
  }

  snapshot(index: number, snapshot: string): void {
    if (index <= this.lastIncludedIndex || this.killed) return;
    const term = this.termAt(index);
    this.lastIncludedVoters = this.configurationAt(index).voters;
    this.log = this.entriesFrom(index + 1);
    this.lastIncludedIndex = index;
    this.lastIncludedTerm = term;
    this.persist(snapshot);
  }

  kill(): void {
    this.killed = true;
    clearTimeout(this.electionTimer);
    clearTimeout(this.heartbeatTimer);
  }

  // ---- members (dissertation §4.1, §4.2) ----

  private configurationAt(last: number): Configuration {
    for (let index = last; index > this.lastIncludedIndex; index--) {
      const { command } = this.entryAt(index);
      if (isVoterChange(command)) return { index, voters: command.voters };
    }
    return { index: this.lastIncludedIndex, voters: this.lastIncludedVoters };
  }

  private mayChangeTo(next: number[]): boolean {
    const { index, voters } = this.configuration;
    if (index > this.commitIndex) return false;
    if (this.termAt(this.commitIndex) !== this.currentTerm) return false;
    return [...voters, ...next].filter((peer) => voters.includes(peer) !== next.includes(peer)).length === 1;
  }

  /** Whether this server knows that its removal is committed. Until then, the others may need it as their leader. */
  private isRemoved(): boolean {
    return !this.configuration.voters.includes(this.me) && this.configuration.index <= this.commitIndex;
  }

  private hasLeader(): boolean {
    return this.role === "leader" || Date.now() - this.heardLeaderAt < ELECTION_TIMEOUT_MIN_MS;
  }

  // ---- elections (§5.2, §5.4.1) ----

  requestVote(args: RequestVoteArgs): RequestVoteReply {
    if (this.hasLeader()) return { term: this.currentTerm, voteGranted: false };
    if (args.term > this.currentTerm) this.becomeFollower(args.term);
    const free = this.votedFor === null || this.votedFor === args.candidateId;
    const voteGranted = args.term === this.currentTerm && free && this.isUpToDate(args);
    if (voteGranted) {
      this.votedFor = args.candidateId;
      this.persist();
      this.resetElectionTimer();
    }
    return { term: this.currentTerm, voteGranted };
  }

  private isUpToDate(args: RequestVoteArgs): boolean {
    if (args.lastLogTerm !== this.lastLogTerm()) return args.lastLogTerm > this.lastLogTerm();
    return args.lastLogIndex >= this.lastLogIndex();
  }

  private startElection(): void {
    if (this.isRemoved()) return;
    this.role = "candidate";
    this.currentTerm++;
    this.votedFor = this.me;
    this.persist();
    this.resetElectionTimer();
    const votes = new Set([this.me]);
    const args = {
      term: this.currentTerm,
      candidateId: this.me,
      lastLogIndex: this.lastLogIndex(),
      lastLogTerm: this.lastLogTerm(),
    };
    if (this.isMajority(votes)) this.becomeLeader();
    for (const peer of this.others()) void this.askForVote(peer, args, votes);
  }

  private async askForVote(peer: number, args: RequestVoteArgs, votes: Set<number>): Promise<void> {
    const reply = (await this.peers[peer].call("Raft.requestVote", args)) as RequestVoteReply | undefined;
    if (reply === undefined || this.killed) return;
    if (reply.term > this.currentTerm) return this.becomeFollower(reply.term);
    if (this.role !== "candidate" || this.currentTerm !== args.term || !reply.voteGranted) return;
    votes.add(peer);
    if (this.isMajority(votes)) this.becomeLeader();
  }

  private becomeLeader(): void {
    this.role = "leader";
    this.nextIndex = this.peers.map(() => this.lastLogIndex() + 1);
    this.matchIndex = this.peers.map(() => 0);
    this.matchIndex[this.me] = this.lastLogIndex();
    clearTimeout(this.electionTimer);
    this.heartbeat();
  }

  /** Adopts a higher term, which also clears the vote (§5.1). */
  private becomeFollower(term: number): void {
    this.stepDown();
    this.currentTerm = term;
    this.votedFor = null;
    this.persist();
  }

  private stepDown(): void {
    if (this.role === "leader") this.resetElectionTimer();
    this.role = "follower";
    clearTimeout(this.heartbeatTimer);
  }

  private resetElectionTimer(): void {
    clearTimeout(this.electionTimer);
    if (this.killed) return;
    const spread = ELECTION_TIMEOUT_MAX_MS - ELECTION_TIMEOUT_MIN_MS;
    this.electionTimer = setTimeout(() => this.startElection(), ELECTION_TIMEOUT_MIN_MS + Math.random() * spread);
  }

  // ---- replication (§5.3) ----

  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    if (!this.heeds(args)) return { term: this.currentTerm, success: false };
    if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {
      return { term: this.currentTerm, success: false, retryFrom: this.firstIndexOfConflict(args.prevLogIndex) };
    }
    this.store(args.prevLogIndex, args.entries);
    const lastNewIndex = args.prevLogIndex + args.entries.length;
    if (args.leaderCommit > this.commitIndex) {
      this.commitIndex = Math.max(this.commitIndex, Math.min(args.leaderCommit, lastNewIndex));
      this.apply();
    }
    return { term: this.currentTerm, success: true };
  }

  /** Handles a message from a leader: follows it unless its term is stale. */
  private heeds(args: { term: number }): boolean {
    if (args.term < this.currentTerm) return false;
    if (args.term > this.currentTerm) this.becomeFollower(args.term);
    this.role = "follower";
    this.heardLeaderAt = Date.now();
    this.resetElectionTimer();
    return true;
  }

  /** Whether the log has this entry. Entries in a snapshot are committed, so every leader has them. */
  private matches(index: number, term: number): boolean {
    if (index < this.lastIncludedIndex) return true;
    return index <= this.lastLogIndex() && this.termAt(index) === term;
  }

  /** Appends new entries and deletes only conflicting ones: an old message must not shorten the log. */
  private store(prevLogIndex: number, entries: LogEntry[]): void {
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i;
      if (index <= this.lastIncludedIndex) continue;
      if (index <= this.lastLogIndex() && this.termAt(index) === entry.term) continue;
      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];
      this.configuration = this.configurationAt(this.lastLogIndex());
      this.persist();
      return;
    }
  }

  private firstIndexOfConflict(prevLogIndex: number): number {
    if (prevLogIndex > this.lastLogIndex()) return this.lastLogIndex() + 1;
    let index = prevLogIndex;
    while (index > this.lastIncludedIndex + 1 && this.termAt(index - 1) === this.termAt(prevLogIndex)) index--;
    return index;
  }

  private heartbeat(): void {
    if (this.role !== "leader" || this.killed) return;
    this.replicateToAll();
    this.heartbeatTimer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);
  }

  private replicateToAll(): void {
    // A server that is being removed gets entries until that is committed, so it usually learns of its removal.
    const { index, voters } = this.configuration;
    const former = index > this.commitIndex ? this.configurationAt(index - 1).voters : [];
    for (const peer of new Set([...voters, ...former])) if (peer !== this.me) void this.replicate(peer);
  }

  private async replicate(peer: number): Promise<void> {
    if (this.nextIndex[peer] <= this.lastIncludedIndex) return this.sendSnapshot(peer);
    const prevLogIndex = this.nextIndex[peer] - 1;
    const args = {
      term: this.currentTerm,
      leaderId: this.me,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries: this.entriesFrom(prevLogIndex + 1),
      leaderCommit: this.commitIndex,
    };
    // Assume that sent entries arrive, so that they are resent only after a rejection or a lost call.
    this.nextIndex[peer] = prevLogIndex + 1 + args.entries.length;
    const reply = (await this.peers[peer].call("Raft.appendEntries", args)) as AppendEntriesReply | undefined;
    if (this.killed || this.role !== "leader" || this.currentTerm !== args.term) return;
    if (reply === undefined) {
      this.nextIndex[peer] = Math.max(this.matchIndex[peer] + 1, Math.min(this.nextIndex[peer], prevLogIndex + 1));
    } else if (reply.term > this.currentTerm) {
      this.becomeFollower(reply.term);
    } else if (reply.success) {
      this.matchIndex[peer] = Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length);
      this.nextIndex[peer] = Math.max(this.nextIndex[peer], this.matchIndex[peer] + 1);
      this.advanceCommitIndex();
    } else {
      const before = this.nextIndex[peer];
      this.nextIndex[peer] = Math.max(this.matchIndex[peer] + 1, Math.min(before, reply.retryFrom ?? prevLogIndex));
      if (this.nextIndex[peer] < before) await this.replicate(peer);
    }
  }

  // ---- snapshots (§7) ----

  private async sendSnapshot(peer: number): Promise<void> {
    const args = {
      term: this.currentTerm,
      leaderId: this.me,
      lastIncludedIndex: this.lastIncludedIndex,
      lastIncludedTerm: this.lastIncludedTerm,
      lastIncludedVoters: this.lastIncludedVoters,
      data: this.persister.readSnapshot()!,
    };
    this.nextIndex[peer] = args.lastIncludedIndex + 1;
    const reply = (await this.peers[peer].call("Raft.installSnapshot", args)) as InstallSnapshotReply | undefined;
    const isOver = this.role !== "leader" || this.currentTerm !== args.term;
    if (isOver || this.killed) return;
    if (reply !== undefined && reply.term > this.currentTerm) return this.becomeFollower(reply.term);
    if (reply !== undefined) this.matchIndex[peer] = Math.max(this.matchIndex[peer], args.lastIncludedIndex);
    this.nextIndex[peer] = Math.max(this.matchIndex[peer] + 1, reply === undefined ? 0 : this.nextIndex[peer]);
  }

  installSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    if (!this.heeds(args)) return { term: this.currentTerm };
    const { lastIncludedIndex: snapshotIndex, lastIncludedTerm: snapshotTerm, data: snapshot } = args;
    // A late snapshot covers entries that are already applied, and the service must not go back.
    if (snapshotIndex <= this.commitIndex) return { term: this.currentTerm };
    const isPrefix = this.matches(snapshotIndex, snapshotTerm);
    this.log = isPrefix ? this.entriesFrom(snapshotIndex + 1) : [];
    this.lastIncludedIndex = snapshotIndex;
    this.lastIncludedTerm = snapshotTerm;
    this.lastIncludedVoters = args.lastIncludedVoters;
    this.configuration = this.configurationAt(this.lastLogIndex());
    this.persist(snapshot);
    this.commitIndex = snapshotIndex;
    this.lastApplied = snapshotIndex;
    this.applyCh.send({ snapshot, snapshotIndex, snapshotTerm });
    return { term: this.currentTerm };
  }

  // ---- commit and apply (§5.3, §5.4) ----

  /** Counts replicas only for entries of the current term. Older entries commit with them (§5.4.2, Figure 8). */
  private advanceCommitIndex(): void {
    const stored = this.configuration.voters.map((peer) => this.matchIndex[peer]);
    const index = stored.sort((a, b) => b - a)[Math.floor(stored.length / 2)];
    if (index <= this.commitIndex || this.termAt(index) !== this.currentTerm) return;
    this.commitIndex = index;
    this.apply();
    if (this.isRemoved()) this.stepDown();
  }

  private apply(): void {
    while (this.lastApplied < this.commitIndex) {
      const index = ++this.lastApplied;
      const msg: ApplyMsg = { index, command: this.entryAt(index).command };
      this.applyCh.send(msg);
    }
  }

  // ---- persistence ----

  private persist(snapshot?: string): void {
    const { currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm, lastIncludedVoters } = this;
    const state = JSON.stringify({
      currentTerm,
      votedFor,
      log,
      lastIncludedIndex,
      lastIncludedTerm,
      lastIncludedVoters,
    });
    this.persister.save(state, snapshot);
  }

  private readPersist(): void {
    const state = this.persister.readRaftState();
    if (state === undefined) return;
    const saved = JSON.parse(state) as {
      currentTerm: number;
      votedFor: number | null;
      log: LogEntry[];
      lastIncludedIndex: number;
      lastIncludedTerm: number;
      lastIncludedVoters: number[];
    };
    this.currentTerm = saved.currentTerm;
    this.votedFor = saved.votedFor;
    this.log = saved.log;
    this.lastIncludedIndex = saved.lastIncludedIndex;
    this.lastIncludedTerm = saved.lastIncludedTerm;
    this.lastIncludedVoters = saved.lastIncludedVoters;
    this.commitIndex = this.lastIncludedIndex;
    this.lastApplied = this.lastIncludedIndex;
  }

  // ---- helpers ----

  private others(): number[] {
    return this.configuration.voters.filter((peer) => peer !== this.me);
  }

  private isMajority(servers: Set<number>): boolean {
    const { voters } = this.configuration;
    return voters.filter((peer) => servers.has(peer)).length > voters.length / 2;
  }

  private lastLogIndex(): number {
    return this.lastIncludedIndex + this.log.length;
  }

  private lastLogTerm(): number {
    return this.termAt(this.lastLogIndex());
  }

  private termAt(index: number): number {
    return index === this.lastIncludedIndex ? this.lastIncludedTerm : this.entryAt(index).term;
  }

  /** Returns the entry at an index after the snapshot. */
  private entryAt(index: number): LogEntry {
    return this.log[index - 1 - this.lastIncludedIndex];
  }

  /** Returns all entries starting at an index after the snapshot. */
  private entriesFrom(index: number): LogEntry[] {
    return this.log.slice(index - 1 - this.lastIncludedIndex);
  }
}
