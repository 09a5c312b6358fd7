/**
 * Raft with a background flusher, pipelining, pre-vote, check-quorum, lease reads, and snapshots in chunks. The term and the vote
 * are saved immediately. Entries are saved slightly later, and count toward a majority only then.
 */
import { sleep, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

const HEARTBEAT_MS = 100;
/** The shortest election timeout. For this long after a leader's message, a server supports no candidate. */
const ELECTION_MS = 350;
const LEASE_MS = 300;
const CHECK_QUORUM_MS = 1000;
const CHUNKS = 4;
const MIN_CHUNK = 16;

type Entry = { term: number; command: Json };
type VoteArgs = { term: number; candidateId: number; lastLogIndex: number; lastLogTerm: number };
type VoteReply = { term: number; voteGranted: boolean };
type FromLeader = { term: number; leaderId: number };
type AppendArgs = FromLeader & { prevLogIndex: number; prevLogTerm: number; entries: Entry[]; leaderCommit: number };
type AppendReply = { term: number; success: boolean; conflictIndex?: number };
type Chunk = { lastIncludedIndex: number; lastIncludedTerm: number; offset: number; data: string; done: boolean };
type ChunkReply = { term: number; installed: boolean; nextOffset: number };
type Transfer = { index: number; term: number; data: string; offset: number };

/** The leader's state for one follower. */
class Progress {
  matchIndex = 0;
  /** Increases when nextIndex backs up, so that the rejections of a whole pipeline count only once. */
  epoch = 0;
  /** The arrival time of the latest reply. */
  heardAt = Date.now();
  /** The send time and the read round of the newest answered request. */
  confirmedAt = 0;
  confirmedRound = 0;
  transfer?: Transfer | undefined;
  constructor(public nextIndex: number) {}
}

export class Raft {
  private currentTerm = 0;
  private votedFor: number | null = null;
  /** log[0] is a sentinel that stands for the entry at snapshotIndex. */
  private log: Entry[] = [{ term: 0, command: null }];
  private snapshotIndex = 0;
  private durableIndex = 0;
  private commitIndex = 0;
  private lastApplied = 0;
  private role: "follower" | "preCandidate" | "candidate" | "leader" = "follower";
  private votes = new Set<number>();
  private progress: Progress[] = [];
  private electionDeadline = 0;
  private heartbeatDeadline = 0;
  /** A server that boots may have backed a lease just before its crash. */
  private leaderSeenAt = Date.now();
  private readRound = 0;
  private incoming?: { id: string; data: string } | undefined;
  private flushing?: Promise<void> | undefined;
  private sendScheduled = false;
  private killed = false;
  private readonly others: number[];

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.others = peers.map((_, id) => id).filter((id) => id !== me);
    this.restore();
    this.resetElectionTimer();
    void this.ticker();
  }

  getState(): RaftState {
    return { term: this.currentTerm, isLeader: this.role === "leader" };
  }

  start(command: Json): StartResult {
    if (this.role !== "leader") return { index: -1, term: this.currentTerm, isLeader: false };
    this.log.push({ term: this.currentTerm, command: structuredClone(command) });
    void this.flushSoon();
    void this.sendSoon();
    return { index: this.lastIndex(), term: this.currentTerm, isLeader: true };
  }

  kill(): void {
    this.killed = true;
    this.role = "follower";
  }

  private async ticker(): Promise<void> {
    while (!this.killed) {
      if (this.role === "leader") this.leaderTick();
      else if (Date.now() >= this.electionDeadline) this.startPreVote();
      await sleep(10);
    }
  }

  // The log and the disk

  private lastIndex(): number {
    return this.snapshotIndex + this.log.length - 1;
  }

  private termAt(index: number): number | undefined {
    return this.log[index - this.snapshotIndex]?.term;
  }

  /** Saves the term, the vote, and the log up to the durable index. */
  private persist(snapshot?: string): void {
    if (this.killed) return;
    const { currentTerm, votedFor, snapshotIndex } = this;
    const log = this.log.slice(0, this.durableIndex - snapshotIndex + 1);
    this.persister.save(JSON.stringify({ currentTerm, votedFor, snapshotIndex, log }), snapshot);
  }

  private restore(): void {
    const saved = this.persister.readRaftState();
    if (saved !== undefined) Object.assign(this, JSON.parse(saved));
    this.durableIndex = this.lastIndex();
    this.commitIndex = this.lastApplied = this.snapshotIndex;
  }

  /** Resolves when all current entries have been saved or removed. */
  private flushSoon(): Promise<void> {
    return (this.flushing ??= sleep(10 + Math.random() * 8).then(() => this.flush()));
  }

  private flush(): void {
    this.flushing = undefined;
    if (this.durableIndex >= this.lastIndex()) return;
    this.durableIndex = this.lastIndex();
    this.persist();
    if (this.role === "leader") this.advanceCommit();
  }

  private commitUpTo(index: number): void {
    this.commitIndex = Math.max(this.commitIndex, index);
    while (!this.killed && this.lastApplied < this.commitIndex) {
      const { command } = this.log[++this.lastApplied - this.snapshotIndex];
      this.applyCh.send({ index: this.lastApplied, command });
    }
  }

  // Elections

  private resetElectionTimer(): void {
    this.electionDeadline = Date.now() + ELECTION_MS * (1 + Math.random());
  }

  private stepDown(): void {
    if (this.role === "leader") this.resetElectionTimer();
    this.role = "follower";
  }

  private observeTerm(term: number): void {
    if (term <= this.currentTerm) return;
    this.stepDown();
    this.currentTerm = term;
    this.votedFor = null;
    this.persist();
  }

  private hasLiveLeader(): boolean {
    return this.role === "leader" || Date.now() - this.leaderSeenAt < ELECTION_MS;
  }

  private isUpToDate(args: VoteArgs): boolean {
    const lastTerm = this.termAt(this.lastIndex())!;
    return args.lastLogTerm > lastTerm || (args.lastLogTerm === lastTerm && args.lastLogIndex >= this.lastIndex());
  }

  /** Replies whether this server would vote for the caller in `args.term`. Changes no state. */
  preVote(args: VoteArgs): VoteReply {
    const voteGranted = args.term > this.currentTerm && !this.hasLiveLeader() && this.isUpToDate(args);
    return { term: this.currentTerm, voteGranted };
  }

  requestVote(args: VoteArgs): VoteReply {
    if (this.hasLiveLeader()) return { term: this.currentTerm, voteGranted: false };
    this.observeTerm(args.term);
    const free = this.votedFor === null || this.votedFor === args.candidateId;
    const voteGranted = args.term === this.currentTerm && free && this.isUpToDate(args);
    if (voteGranted) {
      this.role = "follower";
      this.votedFor = args.candidateId;
      this.persist();
      this.resetElectionTimer();
    }
    return { term: this.currentTerm, voteGranted };
  }

  private startPreVote(): void {
    this.role = "preCandidate";
    this.canvass("Raft.preVote", this.currentTerm + 1);
  }

  private startElection(): void {
    this.role = "candidate";
    this.currentTerm++;
    this.votedFor = this.me;
    this.persist();
    this.canvass("Raft.requestVote", this.currentTerm);
  }

  /** Starts a round of pre-votes or votes. A reply counts only in the round that requested it. */
  private canvass(method: "Raft.preVote" | "Raft.requestVote", term: number): void {
    this.resetElectionTimer();
    const votes = (this.votes = new Set<number>());
    const lastLogIndex = this.lastIndex();
    const args = { term, candidateId: this.me, lastLogIndex, lastLogTerm: this.termAt(lastLogIndex)! };
    for (const id of this.others) {
      void this.peers[id].call<VoteReply>(method, args).then((reply) => {
        if (reply === undefined) return;
        this.observeTerm(reply.term);
        if (reply.voteGranted && votes === this.votes) this.countVote(id);
      });
    }
    this.countVote(this.me);
  }

  private countVote(id: number): void {
    if (this.votes.add(id).size * 2 <= this.peers.length) return;
    if (this.role === "preCandidate") this.startElection();
    else if (this.role === "candidate") this.becomeLeader();
  }

  private becomeLeader(): void {
    this.role = "leader";
    this.progress = this.peers.map(() => new Progress(this.lastIndex() + 1));
    this.broadcast();
  }

  // The leader

  private leads(term: number): boolean {
    return this.role === "leader" && this.currentTerm === term;
  }

  /** Returns the highest value that a majority has reached. */
  private quorumValue(own: number, of: (progress: Progress) => number): number {
    const values = [own, ...this.others.map((id) => of(this.progress[id]))];
    return values.sort((a, b) => b - a)[Math.floor(values.length / 2)];
  }

  private leaderTick(): void {
    const now = Date.now();
    if (now - this.quorumValue(now, (p) => p.heardAt) > CHECK_QUORUM_MS) this.stepDown();
    else if (now >= this.heartbeatDeadline) this.broadcast();
  }

  /** Waits briefly, so that commands that arrive close together share one message. */
  private async sendSoon(): Promise<void> {
    if (this.sendScheduled) return;
    this.sendScheduled = true;
    await sleep(2);
    this.sendScheduled = false;
    if (this.role === "leader") this.broadcast();
  }

  private broadcast(): void {
    this.heartbeatDeadline = Date.now() + HEARTBEAT_MS;
    for (const id of this.others) this.replicate(id);
  }

  private replicate(id: number): void {
    if (this.progress[id].nextIndex <= this.snapshotIndex) void this.sendChunk(id);
    else void this.sendEntries(id);
  }

  /** Calls a follower, and returns its reply only if this server still leads the same term. */
  private async ask<Reply extends { term: number }>(id: number, method: string, args: FromLeader) {
    const [sentAt, round] = [Date.now(), this.readRound];
    const reply = await this.peers[id].call<Reply>(method, args);
    if (reply === undefined) return undefined;
    this.observeTerm(reply.term);
    if (!this.leads(args.term)) return undefined;
    const progress = this.progress[id];
    progress.heardAt = Date.now();
    progress.confirmedAt = Math.max(progress.confirmedAt, sentAt);
    progress.confirmedRound = Math.max(progress.confirmedRound, round);
    return reply;
  }

  /** Sends all unsent entries. If they are lost, the follower rejects the next heartbeat. */
  private async sendEntries(id: number): Promise<void> {
    const progress = this.progress[id];
    const { epoch } = progress;
    const prevLogIndex = progress.nextIndex - 1;
    const entries = this.log.slice(progress.nextIndex - this.snapshotIndex);
    const header = { term: this.currentTerm, leaderId: this.me, leaderCommit: this.commitIndex };
    const args: AppendArgs = { ...header, prevLogIndex, prevLogTerm: this.termAt(prevLogIndex)!, entries };
    progress.nextIndex += entries.length;
    const reply = await this.ask<AppendReply>(id, "Raft.appendEntries", args);
    if (reply === undefined || this.role !== "leader") return;
    if (reply.success) this.recordMatch(progress, prevLogIndex + entries.length);
    else if (epoch === progress.epoch && prevLogIndex > progress.matchIndex) this.backUp(id, reply.conflictIndex!);
  }

  private backUp(id: number, conflictIndex: number): void {
    const progress = this.progress[id];
    progress.epoch++;
    progress.nextIndex = Math.max(progress.matchIndex + 1, conflictIndex);
    this.replicate(id);
  }

  private recordMatch(progress: Progress, index: number): void {
    progress.matchIndex = Math.max(progress.matchIndex, index);
    progress.nextIndex = Math.max(progress.nextIndex, index + 1);
    if (progress.transfer && progress.transfer.index <= index) progress.transfer = undefined;
    this.advanceCommit();
  }

  private advanceCommit(): void {
    const index = this.quorumValue(this.durableIndex, (p) => p.matchIndex);
    if (this.termAt(index) === this.currentTerm) this.commitUpTo(index);
  }

  // Reads

  /** Until this is true, a new leader doesn't know how far the log is committed. */
  hasCommittedInTerm(): boolean {
    return this.termAt(this.commitIndex) === this.currentTerm;
  }

  private holdsLease(): boolean {
    return Date.now() < this.quorumValue(Date.now(), (p) => p.confirmedAt) + LEASE_MS;
  }

  /** Returns the index that the service must apply before it answers a read, or undefined if it must not answer. */
  async readIndex(): Promise<number | undefined> {
    if (this.role !== "leader" || !this.hasCommittedInTerm()) return undefined;
    const index = this.commitIndex;
    return this.holdsLease() || (await this.confirmLeadership()) ? index : undefined;
  }

  private async confirmLeadership(): Promise<boolean> {
    const term = this.currentTerm;
    const round = ++this.readRound;
    void this.sendSoon();
    while (this.leads(term) && this.quorumValue(round, (p) => p.confirmedRound) < round) await sleep(5);
    return this.leads(term);
  }

  // The follower

  private acceptLeader(term: number): boolean {
    if (term < this.currentTerm) return false;
    this.observeTerm(term);
    this.role = "follower";
    this.leaderSeenAt = Date.now();
    this.resetElectionTimer();
    return true;
  }

  async appendEntries(args: AppendArgs): Promise<AppendReply> {
    if (!this.acceptLeader(args.term)) return { term: this.currentTerm, success: false };
    if (args.prevLogIndex >= this.snapshotIndex && this.termAt(args.prevLogIndex) !== args.prevLogTerm) {
      return { term: this.currentTerm, success: false, conflictIndex: this.conflictIndex(args.prevLogIndex) };
    }
    const lastNew = args.prevLogIndex + args.entries.length;
    args.entries.forEach((entry, i) => this.store(args.prevLogIndex + 1 + i, entry));
    this.commitUpTo(Math.min(args.leaderCommit, lastNew));
    if (this.durableIndex < lastNew) await this.flushSoon();
    return { term: this.currentTerm, success: this.currentTerm === args.term };
  }

  /** Returns where the leader should retry: at the end of a short log, or at the start of the conflicting term. */
  private conflictIndex(prevLogIndex: number): number {
    if (prevLogIndex > this.lastIndex()) return this.lastIndex() + 1;
    let index = prevLogIndex;
    while (index > this.commitIndex + 1 && this.termAt(index - 1) === this.termAt(prevLogIndex)) index--;
    return index;
  }

  private store(index: number, entry: Entry): void {
    if (index <= this.snapshotIndex || this.termAt(index) === entry.term) return;
    this.log.length = index - this.snapshotIndex;
    this.durableIndex = Math.min(this.durableIndex, index - 1);
    this.log.push(entry);
  }

  // Snapshots

  snapshot(index: number, snapshot: string): void {
    if (index > this.snapshotIndex) this.compact(index, this.termAt(index)!, snapshot);
  }

  /** Replaces entries with the snapshot that covers them. Later entries stay if they match it. */
  private compact(index: number, term: number, snapshot: string): void {
    const rest = this.termAt(index) === term ? this.log.slice(index - this.snapshotIndex + 1) : [];
    this.log = [{ term, command: null }, ...rest];
    this.snapshotIndex = index;
    this.durableIndex = Math.min(Math.max(this.durableIndex, index), this.lastIndex());
    this.persist(snapshot);
  }

  /** A transfer keeps the snapshot that it started with, even if the service takes a newer one. */
  private newTransfer(): Transfer {
    return { index: this.snapshotIndex, term: this.log[0].term, data: this.persister.readSnapshot()!, offset: 0 };
  }

  private chunkOf({ index, term, data, offset }: Transfer): Chunk {
    const end = offset + Math.max(MIN_CHUNK, Math.ceil(data.length / CHUNKS));
    const piece = { offset, data: data.slice(offset, end), done: end >= data.length };
    return { lastIncludedIndex: index, lastIncludedTerm: term, ...piece };
  }

  private async sendChunk(id: number): Promise<void> {
    const progress = this.progress[id];
    if (!progress.transfer?.offset && progress.transfer?.index !== this.snapshotIndex) {
      progress.transfer = this.newTransfer();
    }
    const transfer = progress.transfer!;
    const args = { term: this.currentTerm, leaderId: this.me, ...this.chunkOf(transfer) };
    const reply = await this.ask<ChunkReply>(id, "Raft.installSnapshot", args);
    if (reply === undefined || this.role !== "leader" || progress.transfer !== transfer) return;
    if (reply.installed) this.recordMatch(progress, transfer.index);
    else if (args.offset === transfer.offset) transfer.offset = reply.nextOffset;
    else return;
    this.replicate(id);
  }

  async installSnapshot(args: FromLeader & Chunk): Promise<ChunkReply> {
    const answer = (installed: boolean, nextOffset = 0) => ({ term: this.currentTerm, installed, nextOffset });
    if (this.killed || !this.acceptLeader(args.term)) return answer(false);
    if (args.lastIncludedIndex <= this.commitIndex) {
      if (this.durableIndex < args.lastIncludedIndex) await this.flushSoon();
      return answer(true);
    }
    const id = `${args.term}/${args.lastIncludedIndex}`;
    if (this.incoming?.id !== id) this.incoming = { id, data: "" };
    if (args.offset !== this.incoming.data.length) return answer(false, this.incoming.data.length);
    this.incoming.data += args.data;
    if (!args.done) return answer(false, this.incoming.data.length);
    this.install(args.lastIncludedIndex, args.lastIncludedTerm, this.incoming.data);
    return answer(true);
  }

  private install(snapshotIndex: number, snapshotTerm: number, snapshot: string): void {
    this.incoming = undefined;
    this.compact(snapshotIndex, snapshotTerm, snapshot);
    this.commitIndex = this.lastApplied = snapshotIndex;
    this.applyCh.send({ snapshot, snapshotIndex, snapshotTerm });
  }
}
