/**
 * Raft for Labs 2A-2D, 6A and 6B. Model-written, from the READMEs and the student docs alone.
 *
 * - Elections: a ticker polls a rather slow deadline. There is no pre-vote.
 * - Replication: the leader has a Map of progress, with one replicator loop for each other voter. A loop has one
 *   payload under way at a time, and sends empty heartbeats until the follower answers.
 * - Membership: the voters follow from the log. Appending a change starts the loop of an added server, and ends that
 *   of a removed server at once, so a removed follower usually never learns of its removal.
 * - A leader that removes itself announces the commit once, and steps down in the same event.
 * - A leader ignores candidates, unless it has had no majority for a long time: see `isStranded`.
 */
import { isVoterChange, sleep } from "raftlab";
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

const TICK_MS = 15;
const HEARTBEAT_MS = 100;
const MIN_ELECTION_MS = 600;
const MAX_ELECTION_MS = 1000;
const STRANDED_MS = 2000;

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
}

interface AppendEntriesReply {
  term: number;
  success: boolean;
  /** After a mismatch: the index from which the leader should send. */
  conflictIndex?: number;
}

interface InstallSnapshotArgs {
  term: number;
  leaderId: number;
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  voters: number[];
  data: string;
}

interface InstallSnapshotReply {
  term: number;
  success: boolean;
}

/** The voters, and the index of the change or snapshot that names them. */
interface Configuration {
  index: number;
  voters: number[];
}

/** What is left of the entries that the snapshot covers. */
interface LogBase extends Configuration {
  term: number;
}

interface SavedState {
  currentTerm: number;
  votedFor: number | null;
  base: LogBase;
  entries: LogEntry[];
}

/** What the leader knows about a follower. Each term, and each addition of the server, gets a new object. */
interface Progress {
  readonly server: number;
  nextIndex: number;
  matchIndex: number;
  /** How many requests with entries or a snapshot were sent. */
  payloads: number;
  /** Whether neither the last payload nor any later heartbeat has been answered. */
  isWaiting: boolean;
  heardAt: number;
  /** Ends the replicator's pause. */
  wake?: () => void;
}

/** The reply to a leader's request, and how far the follower's log matches if it is a success. */
interface Outcome {
  reply: AppendEntriesReply | undefined;
  lastIndex: number;
}

/** The entries after the snapshot, and the newest configuration. */
class Log {
  configuration: Configuration;

  constructor(
    public base: LogBase,
    public entries: LogEntry[],
  ) {
    this.configuration = this.configurationAt(this.lastIndex);
  }

  get lastIndex(): number {
    return this.base.index + this.entries.length;
  }

  get lastTerm(): number {
    return this.termAt(this.lastIndex);
  }

  at(index: number): LogEntry {
    return this.entries[this.position(index)];
  }

  after(index: number): LogEntry[] {
    return this.entries.slice(this.position(index + 1));
  }

  termAt(index: number): number {
    return index === this.base.index ? this.base.term : this.at(index).term;
  }

  /** Whether the log has this entry of the leader. Dropped entries are committed, so they always match. */
  matches(index: number, term: number): boolean {
    return index < this.base.index || (index <= this.lastIndex && this.termAt(index) === term);
  }

  configurationAt(lastIndex: number): Configuration {
    for (let index = lastIndex; index > this.base.index; index--) {
      const { command } = this.at(index);
      if (isVoterChange(command)) return { index, voters: command.voters };
    }
    return this.base;
  }

  append(entry: LogEntry): void {
    this.entries.push(entry);
    if (isVoterChange(entry.command)) this.configuration = { index: this.lastIndex, voters: entry.command.voters };
  }

  /** Stores the leader's entries, and returns whether the log has changed. */
  merge(firstIndex: number, entries: LogEntry[]): boolean {
    const firstNew = entries.findIndex((entry, offset) => !this.matches(firstIndex + offset, entry.term));
    if (firstNew === -1) return false;
    this.entries.length = this.position(firstIndex + firstNew);
    if (this.configuration.index > this.lastIndex) this.configuration = this.configurationAt(this.lastIndex);
    for (const entry of entries.slice(firstNew)) this.append(entry);
    return true;
  }

  /** Moves the base forward. Later entries stay only if they continue it. */
  rebase(base: LogBase): void {
    this.entries = this.matches(base.index, base.term) ? this.after(base.index) : [];
    this.base = base;
    this.configuration = this.configurationAt(this.lastIndex);
  }

  private position(index: number): number {
    return index - this.base.index - 1;
  }
}

/** One server of the cluster. */
export class Raft {
  private currentTerm = 0;
  private votedFor: number | null = null;
  private log: Log;

  private role: "follower" | "candidate" | "leader" = "follower";
  /** Also the last applied index, because entries are applied as they are committed. */
  private commitIndex: number;
  private electionDeadline = 0;
  private leaderHeardAt = -Infinity;
  private isKilled = false;
  /** On a leader, exactly the other voters. Otherwise empty. */
  private readonly progress = new Map<number, Progress>();

  constructor(
    protected readonly peers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly applyCh: ApplyCh,
  ) {
    this.log = new Log({ index: 0, term: 0, voters: [...peers.keys()] }, []);
    const saved = persister.readRaftState();
    if (saved !== undefined) this.readPersist(saved);
    this.commitIndex = this.log.base.index;
    this.resetElectionDeadline();
    void this.runTicker();
  }

  // The service's interface

  getState(): RaftState {
    return { term: this.currentTerm, isLeader: this.role === "leader" };
  }

  start(command: Json): StartResult {
    const term = this.currentTerm;
    const isRefused = this.role !== "leader" || (isVoterChange(command) && !this.mayChangeTo(command.voters));
    if (isRefused) return { index: -1, term, isLeader: false };
    this.log.append({ term, command });
    this.persist();
    this.syncReplicators();
    for (const follower of this.progress.values()) this.wakeIfReady(follower);
    this.advanceCommit();
    return { index: this.log.lastIndex, term, isLeader: true };
  }

  snapshot(index: number, snapshot: string): void {
    if (this.isKilled || index <= this.log.base.index) return;
    this.log.rebase({ index, term: this.log.termAt(index), voters: this.log.configurationAt(index).voters });
    this.persist(snapshot);
  }

  kill(): void {
    this.isKilled = true;
    this.becomeFollower();
  }

  // Persistence and terms

  protected persist(snapshot?: string): void {
    const { base, entries } = this.log;
    const state: SavedState = { currentTerm: this.currentTerm, votedFor: this.votedFor, base, entries };
    this.persister.save(JSON.stringify(state), snapshot);
  }

  protected readPersist(saved: string): void {
    const state = JSON.parse(saved) as SavedState;
    this.currentTerm = state.currentTerm;
    this.votedFor = state.votedFor;
    this.log = new Log(state.base, state.entries);
  }

  private observeTerm(term: number): void {
    if (term <= this.currentTerm) return;
    this.currentTerm = term;
    this.votedFor = null;
    this.becomeFollower();
    this.persist();
  }

  private becomeFollower(): void {
    if (this.role === "leader") this.resetElectionDeadline();
    this.role = "follower";
    this.progress.clear();
  }

  // Membership

  private get voters(): number[] {
    return this.log.configuration.voters;
  }

  private get otherVoters(): number[] {
    return this.voters.filter((server) => server !== this.me);
  }

  private get isChangeOpen(): boolean {
    return this.log.configuration.index > this.commitIndex;
  }

  /** Whether this server votes, or doesn't yet know that its removal is committed. */
  private mayLead(): boolean {
    if (this.voters.includes(this.me)) return true;
    return this.isChangeOpen && this.log.configurationAt(this.log.configuration.index - 1).voters.includes(this.me);
  }

  private mayChangeTo(voters: number[]): boolean {
    const changed = this.peers.filter((_, server) => voters.includes(server) !== this.voters.includes(server));
    return changed.length <= 1 && !this.isChangeOpen && this.log.termAt(this.commitIndex) === this.currentTerm;
  }

  /** A late reply from a removed server must not spread that server's term. */
  private heedsRepliesFrom(server: number): boolean {
    return !this.isKilled && this.voters.includes(server);
  }

  /** On a leader: the highest value that a majority of the voters has reached. */
  private reachedByMajority(field: "matchIndex" | "heardAt", ownValue: number): number {
    const values = [...this.progress.values()].map((follower) => follower[field]);
    if (this.voters.includes(this.me)) values.push(ownValue);
    return values.sort((a, b) => b - a)[Math.floor(values.length / 2)];
  }

  // Elections

  requestVote(args: RequestVoteArgs): RequestVoteReply {
    if (this.isKilled || this.hasLiveLeader()) return { term: this.currentTerm, voteGranted: false };
    this.observeTerm(args.term);
    const voteGranted = this.mayVoteFor(args);
    if (voteGranted) {
      this.votedFor = args.candidateId;
      this.persist();
      this.resetElectionDeadline();
    }
    return { term: this.currentTerm, voteGranted };
  }

  private mayVoteFor({ term, candidateId, lastLogIndex, lastLogTerm }: RequestVoteArgs): boolean {
    if (term < this.currentTerm || (this.votedFor !== null && this.votedFor !== candidateId)) return false;
    return lastLogTerm === this.log.lastTerm ? lastLogIndex >= this.log.lastIndex : lastLogTerm > this.log.lastTerm;
  }

  private hasLiveLeader(): boolean {
    if (this.role === "leader") return !this.isStranded();
    return performance.now() - this.leaderHeardAt < MIN_ELECTION_MS;
  }

  /**
   * Whether this leader has long had no majority. All followers that it knows may have been replaced and switched off.
   * Then only a candidate can tell it of the new term, and that candidate may need its vote.
   */
  private isStranded(): boolean {
    const now = performance.now();
    return now - this.reachedByMajority("heardAt", now) > STRANDED_MS;
  }

  private resetElectionDeadline(): void {
    this.electionDeadline = performance.now() + MIN_ELECTION_MS + Math.random() * (MAX_ELECTION_MS - MIN_ELECTION_MS);
  }

  private async runTicker(): Promise<void> {
    while (!this.isKilled) {
      if (this.role !== "leader" && performance.now() >= this.electionDeadline) {
        this.resetElectionDeadline();
        if (this.mayLead()) this.startElection();
      }
      await sleep(TICK_MS);
    }
  }

  private startElection(): void {
    this.role = "candidate";
    this.currentTerm++;
    this.votedFor = this.me;
    this.persist();
    const votes = new Set([this.me]);
    for (const server of this.otherVoters) void this.askForVote(server, votes);
    this.leadIfElected(votes);
  }

  private async askForVote(server: number, votes: Set<number>): Promise<void> {
    const term = this.currentTerm;
    const args = { term, candidateId: this.me, lastLogIndex: this.log.lastIndex, lastLogTerm: this.log.lastTerm };
    const reply = await this.peers[server].call<RequestVoteReply>("Raft.requestVote", args);
    if (reply === undefined || !this.heedsRepliesFrom(server)) return;
    this.observeTerm(reply.term);
    if (this.role !== "candidate" || this.currentTerm !== term || !reply.voteGranted) return;
    votes.add(server);
    this.leadIfElected(votes);
  }

  private leadIfElected(votes: Set<number>): void {
    if (this.voters.filter((server) => votes.has(server)).length <= this.voters.length / 2) return;
    this.role = "leader";
    this.syncReplicators();
  }

  // Replication: the follower's side

  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    if (!this.acceptLeader(args.term)) return { term: this.currentTerm, success: false };
    if (!this.log.matches(args.prevLogIndex, args.prevLogTerm)) {
      return { term: this.currentTerm, success: false, conflictIndex: this.startOfConflict(args.prevLogIndex) };
    }
    if (this.log.merge(args.prevLogIndex + 1, args.entries)) this.persist();
    this.commitUpTo(Math.min(args.leaderCommit, args.prevLogIndex + args.entries.length));
    return { term: this.currentTerm, success: true };
  }

  installSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    if (!this.acceptLeader(args.term)) return { term: this.currentTerm, success: false };
    const { lastIncludedIndex: index, lastIncludedTerm: term, voters, data } = args;
    if (index > this.commitIndex) {
      this.log.rebase({ index, term, voters });
      this.commitIndex = index;
      this.persist(data);
      this.applyCh.send({ snapshot: data, snapshotIndex: index, snapshotTerm: term });
    }
    return { term: this.currentTerm, success: true };
  }

  private acceptLeader(term: number): boolean {
    if (this.isKilled || term < this.currentTerm) return false;
    this.observeTerm(term);
    this.becomeFollower();
    this.leaderHeardAt = performance.now();
    this.resetElectionDeadline();
    return true;
  }

  private startOfConflict(mismatch: number): number {
    if (mismatch > this.log.lastIndex) return this.log.lastIndex + 1;
    let index = mismatch;
    while (index > this.commitIndex + 1 && this.log.termAt(index - 1) === this.log.termAt(mismatch)) index--;
    return index;
  }

  private commitUpTo(lastIndex: number): void {
    while (this.commitIndex < lastIndex) {
      const index = ++this.commitIndex;
      this.applyCh.send({ index, command: this.log.at(index).command });
    }
  }

  // Replication: the leader's side

  private syncReplicators(): void {
    for (const server of this.progress.keys()) if (!this.voters.includes(server)) this.progress.delete(server);
    for (const server of this.otherVoters) if (!this.progress.has(server)) this.addReplicator(server);
  }

  private addReplicator(server: number): void {
    const nextIndex = this.log.lastIndex + 1;
    const follower = { server, nextIndex, matchIndex: 0, payloads: 0, isWaiting: false, heardAt: performance.now() };
    this.progress.set(server, follower);
    void this.runReplicator(follower);
  }

  private async runReplicator(follower: Progress): Promise<void> {
    while (this.isCurrent(follower)) {
      void this.replicateOnce(follower);
      const woken = new Promise<void>((resolve) => (follower.wake = resolve));
      const heartbeat = setTimeout(() => follower.wake?.(), HEARTBEAT_MS);
      await woken;
      clearTimeout(heartbeat);
    }
  }

  private isCurrent(follower: Progress): boolean {
    return this.progress.get(follower.server) === follower;
  }

  private isReadyForPayload(follower: Progress): boolean {
    return !follower.isWaiting && follower.nextIndex <= this.log.lastIndex;
  }

  private wakeIfReady(follower: Progress): void {
    if (this.isReadyForPayload(follower)) follower.wake?.();
  }

  private async replicateOnce(follower: Progress): Promise<void> {
    const outcome = this.isReadyForPayload(follower) ? this.sendPayload(follower) : this.sendEntries(follower, []);
    const { payloads } = follower;
    const { reply, lastIndex } = await outcome;
    if (reply === undefined || !this.heedsRepliesFrom(follower.server)) return;
    this.observeTerm(reply.term);
    if (!this.isCurrent(follower)) return;
    follower.heardAt = performance.now();
    if (follower.payloads === payloads) follower.isWaiting = false;
    if (reply.success) this.recordMatch(follower, lastIndex);
    else if (reply.conflictIndex !== undefined) this.recordConflict(follower, reply.conflictIndex);
  }

  private sendPayload(follower: Progress): Promise<Outcome> {
    follower.payloads++;
    follower.isWaiting = true;
    if (follower.nextIndex <= this.log.base.index) return this.sendSnapshot(follower);
    return this.sendEntries(follower, this.log.after(follower.nextIndex - 1));
  }

  private async sendEntries(follower: Progress, entries: LogEntry[]): Promise<Outcome> {
    const prevLogIndex = Math.max(follower.nextIndex - 1, this.log.base.index);
    const reply = await this.peers[follower.server].call("Raft.appendEntries", {
      term: this.currentTerm,
      leaderId: this.me,
      prevLogIndex,
      prevLogTerm: this.log.termAt(prevLogIndex),
      entries,
      leaderCommit: this.commitIndex,
    });
    return { reply, lastIndex: prevLogIndex + entries.length };
  }

  private async sendSnapshot(follower: Progress): Promise<Outcome> {
    const { index, term, voters } = this.log.base;
    const reply = await this.peers[follower.server].call("Raft.installSnapshot", {
      term: this.currentTerm,
      leaderId: this.me,
      lastIncludedIndex: index,
      lastIncludedTerm: term,
      voters,
      data: this.persister.readSnapshot()!,
    });
    return { reply, lastIndex: index };
  }

  private recordMatch(follower: Progress, index: number): void {
    follower.matchIndex = Math.max(follower.matchIndex, index);
    follower.nextIndex = follower.matchIndex + 1;
    this.wakeIfReady(follower);
    this.advanceCommit();
  }

  private recordConflict(follower: Progress, index: number): void {
    follower.nextIndex = Math.max(follower.matchIndex + 1, Math.min(follower.nextIndex, index));
    this.wakeIfReady(follower);
  }

  private advanceCommit(): void {
    const index = this.reachedByMajority("matchIndex", this.log.lastIndex);
    if (index <= this.commitIndex || this.log.termAt(index) !== this.currentTerm) return;
    this.commitUpTo(index);
    if (!this.mayLead()) this.retire();
  }

  /** Tells the voters that this leader's removal is committed, and steps down. */
  private retire(): void {
    for (const follower of this.progress.values()) void this.sendPayload(follower);
    this.becomeFollower();
  }
}
