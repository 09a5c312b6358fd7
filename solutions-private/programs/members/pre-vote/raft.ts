/**
 * Raft for Labs 2A-2D, 6A and 6B. Model-written, from the students' documents alone.
 *
 * - Pre-vote: a server raises its term only after a majority has said that it would vote for it.
 * - Check-quorum: a leader steps down when no majority has answered it for the longest election timeout.
 * - The log keeps a stack of configurations. Appending pushes, truncating pops, and a snapshot replaces the bottom.
 * - A leader keeps sending to a removed server until that server reports a commit index that covers its removal.
 * - Entries and snapshots are applied asynchronously, from a timer.
 * - Heartbeats are empty. A follower has one transfer (entries or a snapshot) under way at a time, and a lost one is
 *   repeated only after the follower has answered something else.
 */
import { isVoterChange } from "raftlab";
import type { ApplyCh, ApplyMsg, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

const HEARTBEAT_MS = 100;
const TRANSFER_TIMEOUT_MS = 150;
const MIN_ELECTION_MS = 350;
const MAX_ELECTION_MS = 700;
const APPLY_DELAY_MS = 1;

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

interface PreVoteReply {
  term: number;
  wouldVote: boolean;
}

interface AppendEntriesArgs {
  term: number;
  leaderId: number;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: LogEntry[];
  leaderCommit: number;
}

/** Also the reply of InstallSnapshot. */
interface AppendEntriesReply {
  term: number;
  success: boolean;
  commitIndex: number;
  /** After a mismatch: the index from which the leader should send. */
  conflictIndex?: number;
}

interface InstallSnapshotArgs {
  term: number;
  leaderId: number;
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  voters: readonly number[];
  data: string;
}

/** The voters from `index` on. */
interface Configuration {
  index: number;
  voters: readonly number[];
}

/** The last entry that the snapshot covers, and the voters at that entry. */
interface Base extends Configuration {
  term: number;
}

interface SavedState {
  currentTerm: number;
  votedFor: number | null;
  base: Base;
  entries: LogEntry[];
}

/** What the leader of one term knows about another server. */
interface Follower {
  readonly id: number;
  nextIndex: number;
  matchIndex: number;
  /** The highest commit index that the server has reported. */
  commitIndex: number;
  /** For a server that doesn't vote: an index at or after its removal. */
  removalIndex: number;
  heardAt: number;
  transfer?: { sentAt: number } | undefined;
}

/** The entries after the snapshot, and the configurations that they define. */
class Log {
  base: Base;
  private entries: LogEntry[] = [];
  /** Oldest first. The bottom is always `base`. */
  private configurations: Configuration[];

  constructor(base: Base, entries: readonly LogEntry[] = []) {
    this.base = base;
    this.configurations = [base];
    for (const entry of entries) this.append(entry);
  }

  get lastIndex(): number {
    return this.base.index + this.entries.length;
  }

  get lastTerm(): number {
    return this.termAt(this.lastIndex);
  }

  get configuration(): Configuration {
    return this.configurations[this.configurations.length - 1];
  }

  votersAt(index: number): readonly number[] {
    return (this.configurations.findLast((configuration) => configuration.index <= index) ?? this.base).voters;
  }

  entryAt(index: number): LogEntry {
    return this.entries[this.position(index)];
  }

  termAt(index: number): number {
    return index === this.base.index ? this.base.term : this.entryAt(index).term;
  }

  after(index: number): LogEntry[] {
    return this.entries.slice(this.position(index + 1));
  }

  /** Whether the log has this entry of the leader. What the snapshot covers is committed, so it always matches. */
  matches(index: number, term: number): boolean {
    return index <= this.base.index || (index <= this.lastIndex && this.termAt(index) === term);
  }

  append(entry: LogEntry): void {
    this.entries.push(entry);
    if (isVoterChange(entry.command)) this.configurations.push({ index: this.lastIndex, voters: entry.command.voters });
  }

  /** Stores the leader's entries after `prevIndex`, and returns whether that changed the log. */
  merge(prevIndex: number, entries: readonly LogEntry[]): boolean {
    const firstNew = entries.findIndex((entry, offset) => !this.matches(prevIndex + 1 + offset, entry.term));
    if (firstNew === -1) return false;
    this.truncateAfter(prevIndex + firstNew);
    for (const entry of entries.slice(firstNew)) this.append(entry);
    return true;
  }

  /** Moves the start of the log forward. Later entries survive only if they follow on from the new base. */
  compact(base: Base): void {
    if (!this.matches(base.index, base.term)) this.truncateAfter(this.base.index);
    this.entries = this.after(base.index);
    this.configurations = [base, ...this.configurations.filter(({ index }) => index > base.index)];
    this.base = base;
  }

  private truncateAfter(index: number): void {
    this.entries.length = this.position(index + 1);
    while (this.configuration.index > index) this.configurations.pop();
  }

  private position(index: number): number {
    return index - this.base.index - 1;
  }
}

export class Raft {
  private currentTerm = 0;
  private votedFor: number | null = null;
  private log: Log;

  private role: "follower" | "candidate" | "leader" = "follower";
  private commitIndex: number;
  private lastApplied: number;
  private leaderHeardAt = -Infinity;
  private isKilled = false;
  /** The supporters in the pre-vote that is under way, if there is one. */
  private preVotes: Set<number> | undefined;
  /** Empty unless this server leads. */
  private followers: Follower[] = [];

  private electionTimer: ReturnType<typeof setTimeout> | undefined;
  private heartbeatTimer: ReturnType<typeof setTimeout> | undefined;
  private applyTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    protected readonly peers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly applyCh: ApplyCh,
  ) {
    this.log = new Log({ index: 0, term: 0, voters: [...peers.keys()] });
    const saved = persister.readRaftState();
    if (saved !== undefined) this.readPersist(saved);
    this.commitIndex = this.lastApplied = this.log.base.index;
    this.resetElectionTimer();
  }

  // The service's interface

  getState(): RaftState {
    return { term: this.currentTerm, isLeader: this.role === "leader" };
  }

  start(command: Json): StartResult {
    const term = this.currentTerm;
    const index = this.log.lastIndex + 1;
    if (this.role !== "leader") return { index, term, isLeader: false };
    if (isVoterChange(command)) {
      if (!this.mayChangeTo(command.voters)) return { index, term, isLeader: false };
      this.prepareFollowers({ index, voters: command.voters });
    }
    this.log.append({ term, command });
    this.persist();
    this.advanceCommitIndex();
    for (const follower of this.followers) this.replicate(follower);
    return { index, term, isLeader: true };
  }

  snapshot(index: number, snapshot: string): void {
    if (this.isKilled || index <= this.log.base.index) return;
    this.log.compact({ index, term: this.log.termAt(index), voters: this.log.votersAt(index) });
    this.persist(snapshot);
  }

  kill(): void {
    this.isKilled = true;
    this.becomeFollower();
    clearTimeout(this.electionTimer);
    clearTimeout(this.applyTimer);
  }

  // RPC handlers

  /** Would this server vote for the sender in the term after `args.term`? Changes nothing. */
  preVote(args: RequestVoteArgs): PreVoteReply {
    const wouldVote = !this.ignoresCandidates() && args.term >= this.currentTerm && this.isUpToDate(args);
    return { term: this.currentTerm, wouldVote };
  }

  requestVote(args: RequestVoteArgs): RequestVoteReply {
    if (this.ignoresCandidates()) return { term: this.currentTerm, voteGranted: false };
    this.observeTerm(args.term);
    const isFree = this.votedFor === null || this.votedFor === args.candidateId;
    const voteGranted = args.term === this.currentTerm && isFree && this.isUpToDate(args);
    if (voteGranted) this.voteFor(args.candidateId);
    return { term: this.currentTerm, voteGranted };
  }

  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    if (!this.acceptLeader(args.term)) return this.answer(false);
    if (!this.log.matches(args.prevLogIndex, args.prevLogTerm)) {
      return { ...this.answer(false), conflictIndex: this.conflictIndex(args.prevLogIndex) };
    }
    if (this.log.merge(args.prevLogIndex, args.entries)) this.persist();
    this.commit(Math.min(args.leaderCommit, args.prevLogIndex + args.entries.length));
    return this.answer(true);
  }

  installSnapshot(args: InstallSnapshotArgs): AppendEntriesReply {
    if (!this.acceptLeader(args.term)) return this.answer(false);
    if (args.lastIncludedIndex > this.commitIndex) {
      this.log.compact({ index: args.lastIncludedIndex, term: args.lastIncludedTerm, voters: args.voters });
      this.persist(args.data);
      this.commit(args.lastIncludedIndex);
    }
    return this.answer(true);
  }

  // Following

  private answer(success: boolean): AppendEntriesReply {
    return { term: this.currentTerm, success, commitIndex: this.commitIndex };
  }

  private conflictIndex(mismatch: number): number {
    if (mismatch > this.log.lastIndex) return this.log.lastIndex + 1;
    let index = mismatch;
    while (index - 1 > this.commitIndex && this.log.termAt(index - 1) === this.log.termAt(mismatch)) index--;
    return index;
  }

  private acceptLeader(term: number): boolean {
    if (this.isKilled || term < this.currentTerm) return false;
    this.observeTerm(term);
    this.becomeFollower();
    this.leaderHeardAt = performance.now();
    this.resetElectionTimer();
    return true;
  }

  private observeTerm(term: number): void {
    if (this.isKilled || term <= this.currentTerm) return;
    this.currentTerm = term;
    this.votedFor = null;
    this.becomeFollower();
    this.persist();
  }

  /** A server that doesn't vote must not depose a leader. Dropping its reply is as safe as losing it. */
  private observeReplyTerm(server: number, term: number): void {
    if (this.isVoter(server)) this.observeTerm(term);
  }

  private becomeFollower(): void {
    if (this.role === "leader") {
      clearInterval(this.heartbeatTimer);
      this.followers = [];
      this.resetElectionTimer();
    }
    this.role = "follower";
    this.preVotes = undefined;
  }

  // Membership

  private isVoter(server: number): boolean {
    return this.log.configuration.voters.includes(server);
  }

  private otherVoters(): number[] {
    return this.log.configuration.voters.filter((server) => server !== this.me);
  }

  private isQuorum(servers: Iterable<number>): boolean {
    return 2 * [...servers].filter((server) => this.isVoter(server)).length > this.log.configuration.voters.length;
  }

  /** Whether the leader and the followers that pass the test include a majority of the voters. */
  private hasQuorum(test: (follower: Follower) => boolean): boolean {
    return this.isQuorum([this.me, ...this.followers.filter(test).map(({ id }) => id)]);
  }

  /** Whether this server knows that its removal is committed. Only the newest change in a log can be open. */
  private isRetired(): boolean {
    if (this.isVoter(this.me)) return false;
    const { index } = this.log.configuration;
    return index <= this.commitIndex || !this.log.votersAt(index - 1).includes(this.me);
  }

  private mayChangeTo(voters: readonly number[]): boolean {
    const changed = [...this.peers.keys()].filter((server) => voters.includes(server) !== this.isVoter(server));
    const isSettled = this.log.configuration.index <= this.commitIndex;
    return changed.length <= 1 && isSettled && this.log.termAt(this.commitIndex) === this.currentTerm;
  }

  /** Notes where a server is removed, and gives an added one a full check-quorum period to answer. */
  private prepareFollowers(next: Configuration): void {
    for (const follower of this.followers) {
      const willVote = next.voters.includes(follower.id);
      if (willVote === this.isVoter(follower.id)) continue;
      if (willVote) follower.heardAt = performance.now();
      else follower.removalIndex = next.index;
    }
  }

  private isRecipient(follower: Follower): boolean {
    return this.isVoter(follower.id) || follower.commitIndex < follower.removalIndex;
  }

  // Elections

  private ignoresCandidates(): boolean {
    return this.isKilled || this.role === "leader" || performance.now() - this.leaderHeardAt < MIN_ELECTION_MS;
  }

  private isUpToDate({ lastLogIndex, lastLogTerm }: RequestVoteArgs): boolean {
    return lastLogTerm === this.log.lastTerm ? lastLogIndex >= this.log.lastIndex : lastLogTerm > this.log.lastTerm;
  }

  private voteFor(server: number): void {
    this.votedFor = server;
    this.preVotes = undefined;
    this.persist();
    this.resetElectionTimer();
  }

  private resetElectionTimer(): void {
    clearTimeout(this.electionTimer);
    const delayMs = MIN_ELECTION_MS + Math.random() * (MAX_ELECTION_MS - MIN_ELECTION_MS);
    this.electionTimer = setTimeout(() => this.startPreVote(), delayMs);
  }

  private candidacy(): RequestVoteArgs {
    const { lastIndex, lastTerm } = this.log;
    return { term: this.currentTerm, candidateId: this.me, lastLogIndex: lastIndex, lastLogTerm: lastTerm };
  }

  /** Starts or repeats the pre-vote. A candidate stays one meanwhile, so late votes can still elect it. */
  private startPreVote(): void {
    this.resetElectionTimer();
    if (this.isRetired()) return;
    const preVotes = (this.preVotes ??= new Set([this.me]));
    if (this.isQuorum(preVotes)) this.startElection();
    else for (const server of this.otherVoters()) void this.askForPreVote(server, preVotes);
  }

  private async askForPreVote(server: number, preVotes: Set<number>): Promise<void> {
    const reply = await this.peers[server].call("Raft.preVote", this.candidacy());
    if (reply === undefined) return;
    this.observeReplyTerm(server, reply.term);
    if (this.preVotes !== preVotes) return;
    if (reply.wouldVote) preVotes.add(server);
    else preVotes.delete(server);
    if (this.isQuorum(preVotes)) this.startElection();
  }

  private startElection(): void {
    this.role = "candidate";
    this.currentTerm++;
    this.voteFor(this.me);
    const votes = new Set([this.me]);
    if (this.isQuorum(votes)) this.becomeLeader();
    else for (const server of this.otherVoters()) void this.askForVote(server, votes);
  }

  private async askForVote(server: number, votes: Set<number>): Promise<void> {
    const args = this.candidacy();
    const reply = await this.peers[server].call<RequestVoteReply>("Raft.requestVote", args);
    if (reply === undefined) return;
    this.observeReplyTerm(server, reply.term);
    if (this.role !== "candidate" || this.currentTerm !== args.term || !reply.voteGranted) return;
    votes.add(server);
    if (this.isQuorum(votes)) this.becomeLeader();
  }

  // Leading

  private becomeLeader(): void {
    this.role = "leader";
    this.preVotes = undefined;
    this.followers = [...this.peers.keys()].filter((id) => id !== this.me).map((id) => this.newFollower(id));
    clearTimeout(this.electionTimer);
    this.heartbeatTimer = setInterval(() => this.tick(), HEARTBEAT_MS);
    this.sendHeartbeats();
  }

  /** A new leader can't tell which servers know of their removal, so it starts by sending to all of them. */
  private newFollower(id: number): Follower {
    const nextIndex = this.log.lastIndex + 1;
    const removalIndex = this.log.configuration.index;
    return { id, nextIndex, matchIndex: 0, commitIndex: 0, removalIndex, heardAt: performance.now() };
  }

  private tick(): void {
    if (this.hasQuorum(({ heardAt }) => performance.now() - heardAt <= MAX_ELECTION_MS)) this.sendHeartbeats();
    else this.becomeFollower();
  }

  private sendHeartbeats(): void {
    for (const follower of this.followers) {
      const prevLogIndex = Math.max(follower.nextIndex - 1, this.log.base.index);
      if (this.isRecipient(follower)) void this.sendEntries(follower, prevLogIndex, []);
    }
  }

  /** Starts a transfer, if the follower needs one and none is under way. */
  private replicate(follower: Follower): void {
    const prevLogIndex = follower.nextIndex - 1;
    if (follower.transfer !== undefined || prevLogIndex >= this.log.lastIndex || !this.isRecipient(follower)) return;
    follower.transfer = { sentAt: performance.now() };
    if (prevLogIndex < this.log.base.index) void this.sendSnapshot(follower);
    else void this.sendEntries(follower, prevLogIndex, this.log.after(prevLogIndex));
  }

  private async sendEntries(follower: Follower, prevLogIndex: number, entries: LogEntry[]): Promise<void> {
    const reply = await this.peers[follower.id].call("Raft.appendEntries", {
      term: this.currentTerm,
      leaderId: this.me,
      prevLogIndex,
      prevLogTerm: this.log.termAt(prevLogIndex),
      entries,
      leaderCommit: this.commitIndex,
    });
    if (reply !== undefined) this.onReply(follower, reply, prevLogIndex + entries.length);
  }

  private async sendSnapshot(follower: Follower): Promise<void> {
    const { index, term, voters } = this.log.base;
    const reply = await this.peers[follower.id].call("Raft.installSnapshot", {
      term: this.currentTerm,
      leaderId: this.me,
      lastIncludedIndex: index,
      lastIncludedTerm: term,
      voters,
      data: this.savedSnapshot(),
    });
    if (reply !== undefined) this.onReply(follower, reply, index);
  }

  private onReply(follower: Follower, reply: AppendEntriesReply, lastSent: number): void {
    this.observeReplyTerm(follower.id, reply.term);
    if (!this.followers.includes(follower) || reply.term !== this.currentTerm) return;
    this.recordProgress(follower, reply, lastSent);
    if (reply.success) this.advanceCommitIndex();
    if (this.role === "leader") this.replicate(follower);
  }

  /** Takes in a reply. The transfer ends when `nextIndex` moves, or when it is overdue. */
  private recordProgress(follower: Follower, reply: AppendEntriesReply, lastSent: number): void {
    const { nextIndex, transfer } = follower;
    follower.heardAt = performance.now();
    follower.commitIndex = Math.max(follower.commitIndex, reply.commitIndex);
    if (reply.success) follower.matchIndex = Math.max(follower.matchIndex, lastSent);
    follower.nextIndex = Math.max(follower.matchIndex + 1, Math.min(nextIndex, reply.conflictIndex ?? nextIndex));
    const isOverdue = transfer !== undefined && follower.heardAt - transfer.sentAt > TRANSFER_TIMEOUT_MS;
    if (isOverdue || follower.nextIndex !== nextIndex) follower.transfer = undefined;
  }

  /** Commits what a majority has. If that includes the leader's own removal, it tells the others and steps down. */
  private advanceCommitIndex(): void {
    for (const index of [this.log.lastIndex, ...this.followers.map(({ matchIndex }) => matchIndex)]) {
      if (index <= this.commitIndex || this.log.termAt(index) !== this.currentTerm) continue;
      if (this.hasQuorum(({ matchIndex }) => matchIndex >= index)) this.commit(index);
    }
    if (!this.isRetired()) return;
    this.sendHeartbeats();
    this.becomeFollower();
  }

  // Applying

  private commit(index: number): void {
    if (index <= this.commitIndex) return;
    this.commitIndex = index;
    this.applyTimer ??= setTimeout(() => this.applyCommitted(), APPLY_DELAY_MS);
  }

  private applyCommitted(): void {
    this.applyTimer = undefined;
    while (this.lastApplied < this.commitIndex) this.applyCh.send(this.takeNextMessage());
  }

  private takeNextMessage(): ApplyMsg {
    const { base } = this.log;
    if (this.lastApplied < base.index) {
      this.lastApplied = base.index;
      return { snapshot: this.savedSnapshot(), snapshotIndex: base.index, snapshotTerm: base.term };
    }
    const index = ++this.lastApplied;
    return { index, command: this.log.entryAt(index).command };
  }

  // Persistence

  protected persist(snapshot?: string): void {
    const { currentTerm, votedFor, log } = this;
    const state: SavedState = { currentTerm, votedFor, base: log.base, entries: log.after(log.base.index) };
    this.persister.save(JSON.stringify(state), snapshot);
  }

  protected readPersist(saved: string): void {
    const { currentTerm, votedFor, base, entries } = JSON.parse(saved) as SavedState;
    this.currentTerm = currentTerm;
    this.votedFor = votedFor;
    this.log = new Log(base, entries);
  }

  private savedSnapshot(): string {
    const snapshot = this.persister.readSnapshot();
    if (snapshot === undefined) throw new Error("the log is compacted, but no snapshot is saved");
    return snapshot;
  }
}
