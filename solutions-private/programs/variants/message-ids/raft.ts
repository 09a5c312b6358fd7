/** A Raft in the style of the C libraries: one-way messages with ids, one tick, pre-vote, and snapshots in chunks. */
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

const TICK_MS = 20;
const HEARTBEAT_MS = 100;
const ELECTION_MS = 400; // The shortest election timeout. The longest is twice as long.
const QUORUM_CHECK_MS = 1000;
const MAX_ENTRIES = 100;
const CHUNK_LENGTH = 1000;

type Role = "follower" | "pre-candidate" | "candidate" | "leader";
type Entry = { term: number; command: Json };
type Snapshot = { index: number; term: number; data: string };
type Saved = { term: number; votedFor: number | null; log: Entry[]; baseIndex: number; baseTerm: number };
type Read = { messageId: number; index: number; finish: (index: number | undefined) => void };

/** A pre-vote asks about the term that the candidate would enter. A result always has the voter's own term. */
type VoteRequest = { term: number; candidateId: number; lastLogIndex: number; lastLogTerm: number; preVote: boolean };
type VoteResult = { term: number; from: number; askedTerm: number; preVote: boolean; voteGranted: boolean };

type FromLeader = { term: number; leaderId: number; messageId: number };
type Append = FromLeader & { prevLogIndex: number; prevLogTerm: number; entries: Entry[]; leaderCommit: number };
type Covered = { lastIncludedIndex: number; lastIncludedTerm: number };
type Chunk = FromLeader & Covered & { offset: number; data: string; done: boolean };

/** `lastIndex` is how far the logs match. In a rejection it is a guess, and `refused` is the index that didn't match. */
type Result = { term: number; from: number; messageId: number };
type AppendResult = Result & { success: boolean; lastIndex: number; refused?: number };
type ChunkResult = Result & { snapshotIndex: number; received: number };

/** The leader's state for one follower. */
interface Progress {
  peer: number;
  state: "probe" | "pipeline" | "snapshot";
  nextIndex: number;
  matchIndex: number;
  answeredId: number; // The highest message id that the follower has answered in this term.
  recentlyHeard: boolean;
  sinceSend: number;
  transfer?: { snapshot: Snapshot; offset: number } | undefined; // The snapshot being sent, and how much has arrived.
}

export class Raft {
  private currentTerm = 0;
  private votedFor: number | null = null;
  private log: Entry[] = []; // The entries after `base`, which is the latest snapshot.
  private base: Snapshot = { index: 0, term: 0, data: "" };
  private lastIndex = 0;
  private lastTerm = 0;
  private commitIndex = 0;
  private lastApplied = 0;

  private role: Role = "follower";
  private leaderId: number | null = null;
  private votes = new Set<number>();
  private followers: Progress[] = [];
  private messageId = 0;
  private reads: Read[] = [];
  private incoming: Snapshot | undefined; // The snapshot that is arriving from the leader of this term.

  private elapsed = 0;
  private timeout = 0;
  private lastTick = performance.now();
  private readonly ticker = setInterval(() => this.tick(), TICK_MS);
  private killed = false;

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.restore();
    this.resetTimer();
  }

  getState(): RaftState {
    return { term: this.currentTerm, isLeader: this.role === "leader" };
  }

  /** Returns the server that this one believes to be the leader, if any. */
  knownLeader(): number | null {
    return this.leaderId;
  }

  start(command: Json): StartResult {
    if (this.killed || this.role !== "leader") return { index: -1, term: this.currentTerm, isLeader: false };
    this.append({ term: this.currentTerm, command: structuredClone(command) });
    this.persist();
    for (const follower of this.followers) if (follower.state === "pipeline") this.replicate(follower);
    this.advanceCommit();
    return { index: this.lastIndex, term: this.currentTerm, isLeader: true };
  }

  snapshot(index: number, data: string): void {
    if (this.killed || index <= this.base.index) return;
    this.rebase({ index, term: this.termAt(index)!, data });
  }

  kill(): void {
    this.killed = true;
    clearInterval(this.ticker);
  }

  private tick(): void {
    const passed = performance.now() - this.lastTick;
    this.lastTick += passed;
    this.elapsed += passed;
    if (this.role === "leader") this.tickAsLeader(passed);
    else if (this.elapsed >= this.timeout) this.campaign("pre-candidate");
  }

  private tickAsLeader(passed: number): void {
    for (const follower of this.followers) {
      follower.sinceSend += passed;
      if (follower.sinceSend >= HEARTBEAT_MS) this.replicate(follower);
    }
    if (this.elapsed >= QUORUM_CHECK_MS) this.checkQuorum();
  }

  private checkQuorum(): void {
    const heard = this.followers.filter((follower) => follower.recentlyHeard).length;
    for (const follower of this.followers) follower.recentlyHeard = false;
    this.elapsed = 0;
    if (!this.isMajority(heard + 1)) this.becomeFollower();
  }

  private resetTimer(): void {
    this.elapsed = 0;
    this.timeout = ELECTION_MS * (1 + Math.random());
  }

  private becomeFollower(): void {
    if (this.role === "leader") this.resetTimer();
    this.role = "follower";
    this.leaderId = null;
    this.followers = [];
    for (const read of this.reads.splice(0)) read.finish(undefined);
  }

  private enterTerm(term: number, votedFor: number | null): void {
    this.currentTerm = term;
    this.votedFor = votedFor;
    this.incoming = undefined;
    this.persist();
  }

  private observeTerm(term: number): void {
    if (term <= this.currentTerm) return;
    this.becomeFollower();
    this.enterTerm(term, null);
  }

  // Elections

  private campaign(role: "pre-candidate" | "candidate"): void {
    const preVote = role === "pre-candidate";
    const term = this.currentTerm + 1;
    this.role = role;
    this.leaderId = null;
    this.votes = new Set();
    this.resetTimer();
    if (!preVote) this.enterTerm(term, this.me);
    const request = { term, candidateId: this.me, lastLogIndex: this.lastIndex, lastLogTerm: this.lastTerm, preVote };
    for (const peer of this.others()) this.send(peer, "requestVote", request);
    this.countVote(this.me);
  }

  requestVote(request: VoteRequest): void {
    if (this.killed) return;
    const { term: askedTerm, preVote } = request;
    const voteGranted = preVote ? this.wouldVote(request) : this.vote(request);
    const result: VoteResult = { term: this.currentTerm, from: this.me, askedTerm, preVote, voteGranted };
    this.send(request.candidateId, "voteResult", result);
  }

  /** Decides a pre-vote, without changing any state. */
  private wouldVote(request: VoteRequest): boolean {
    const leaderLives = this.role === "leader" || (this.leaderId !== null && this.elapsed < ELECTION_MS);
    return !leaderLives && request.term > this.currentTerm && this.isUpToDate(request);
  }

  private vote(request: VoteRequest): boolean {
    this.observeTerm(request.term);
    if (request.term < this.currentTerm || !this.isUpToDate(request)) return false;
    if (this.votedFor !== null && this.votedFor !== request.candidateId) return false;
    this.votedFor = request.candidateId;
    this.persist();
    this.resetTimer();
    return true;
  }

  private isUpToDate({ lastLogIndex, lastLogTerm }: VoteRequest): boolean {
    return lastLogTerm === this.lastTerm ? lastLogIndex >= this.lastIndex : lastLogTerm > this.lastTerm;
  }

  voteResult(result: VoteResult): void {
    if (this.killed) return;
    this.observeTerm(result.term);
    const awaited = result.preVote
      ? this.role === "pre-candidate" && result.askedTerm === this.currentTerm + 1
      : this.role === "candidate" && result.askedTerm === this.currentTerm;
    if (awaited && result.voteGranted) this.countVote(result.from);
  }

  private countVote(voter: number): void {
    this.votes.add(voter);
    if (!this.isMajority(this.votes.size)) return;
    if (this.role === "pre-candidate") this.campaign("candidate");
    else this.becomeLeader();
  }

  private becomeLeader(): void {
    this.role = "leader";
    this.leaderId = this.me;
    this.elapsed = 0;
    const fresh = { nextIndex: this.lastIndex + 1, matchIndex: 0, answeredId: 0, recentlyHeard: false, sinceSend: 0 };
    this.followers = this.others().map((peer) => ({ peer, state: "probe", ...fresh }));
    for (const follower of this.followers) this.replicate(follower);
  }

  // The leader's side of replication

  /** Sends the follower one message, which is also its heartbeat. */
  private replicate(follower: Progress): void {
    follower.sinceSend = 0;
    if (follower.state !== "snapshot" && follower.nextIndex <= this.base.index) {
      follower.state = "snapshot";
      follower.transfer = { snapshot: this.base, offset: 0 };
    }
    if (follower.state === "snapshot") this.sendChunk(follower);
    else this.sendEntries(follower);
  }

  private sendEntries(follower: Progress): void {
    const prevLogIndex = follower.nextIndex - 1;
    const position = prevLogIndex - this.base.index;
    const entries = this.log.slice(position, position + MAX_ENTRIES);
    const body = { prevLogIndex, prevLogTerm: this.termAt(prevLogIndex), entries, leaderCommit: this.commitIndex };
    this.send(follower.peer, "appendEntries", { ...this.nextHeader(), ...body });
    if (follower.state === "pipeline") follower.nextIndex += entries.length;
  }

  private sendChunk(follower: Progress): void {
    const { snapshot, offset } = follower.transfer!;
    const data = snapshot.data.slice(offset, offset + CHUNK_LENGTH);
    const done = offset + CHUNK_LENGTH >= snapshot.data.length;
    const body = { lastIncludedIndex: snapshot.index, lastIncludedTerm: snapshot.term, offset, data, done };
    this.send(follower.peer, "installSnapshot", { ...this.nextHeader(), ...body });
  }

  private nextHeader(): FromLeader {
    return { term: this.currentTerm, leaderId: this.me, messageId: ++this.messageId };
  }

  /** Records a result and returns its sender, unless this server isn't the leader that the result is for. */
  private senderOf(result: Result): Progress | undefined {
    if (this.killed) return undefined;
    this.observeTerm(result.term);
    if (this.role !== "leader" || result.term !== this.currentTerm) return undefined;
    const follower = this.followers.find(({ peer }) => peer === result.from)!;
    follower.recentlyHeard = true;
    follower.answeredId = Math.max(follower.answeredId, result.messageId);
    this.releaseReads();
    return follower;
  }

  appendResult(result: AppendResult): void {
    const follower = this.senderOf(result);
    if (follower === undefined) return;
    if (result.success) this.onAccepted(follower, result.lastIndex);
    else this.onRefused(follower, result.refused ?? 0, result.lastIndex);
  }

  private onAccepted(follower: Progress, index: number): void {
    follower.matchIndex = Math.max(follower.matchIndex, index);
    const needed = follower.transfer?.snapshot.index ?? follower.nextIndex - 1;
    if (follower.state !== "pipeline" && index >= needed) {
      follower.state = "pipeline";
      follower.transfer = undefined;
    }
    follower.nextIndex = Math.max(follower.nextIndex, follower.matchIndex + 1);
    this.advanceCommit();
    if (follower.state === "pipeline" && follower.nextIndex <= this.lastIndex) this.replicate(follower);
  }

  private onRefused(follower: Progress, refused: number, guess: number): void {
    if (follower.state === "snapshot" || refused <= follower.matchIndex) return;
    if (follower.state === "probe" && refused !== follower.nextIndex - 1) return;
    follower.state = "probe";
    follower.nextIndex = Math.max(follower.matchIndex, guess) + 1;
    this.replicate(follower);
  }

  chunkResult(result: ChunkResult): void {
    const follower = this.senderOf(result);
    const transfer = follower?.transfer;
    if (follower === undefined || transfer?.snapshot.index !== result.snapshotIndex) return;
    if (result.messageId < follower.answeredId || result.received === transfer.offset) return;
    transfer.offset = result.received;
    this.replicate(follower);
  }

  private advanceCommit(): void {
    const index = this.reachedByMajority([this.lastIndex, ...this.followers.map((follower) => follower.matchIndex)]);
    if (this.termAt(index) === this.currentTerm) this.commit(index);
  }

  // Reads

  /** Whether this server has committed an entry of its term. Only then is a leader's commit index up to date. */
  hasCommittedInTerm(): boolean {
    return this.termAt(this.commitIndex) === this.currentTerm;
  }

  /** Resolves to the read index once a majority has replied to a later message, or to undefined on failure. */
  readIndex(): Promise<number | undefined> {
    return new Promise((finish) => {
      if (this.killed || this.role !== "leader" || !this.hasCommittedInTerm()) return finish(undefined);
      this.reads.push({ messageId: this.messageId + 1, index: this.commitIndex, finish });
      for (const follower of this.followers) if (follower.state === "pipeline") this.replicate(follower);
      this.releaseReads();
    });
  }

  private releaseReads(): void {
    const confirmed = this.reachedByMajority([Infinity, ...this.followers.map((follower) => follower.answeredId)]);
    while (this.reads.length > 0 && this.reads[0].messageId <= confirmed) {
      const read = this.reads.shift()!;
      read.finish(read.index);
    }
  }

  // The follower's side of replication

  /** Follows the sender, or tells it that its term is stale. That rejection acknowledges no message id. */
  private follow(message: FromLeader): boolean {
    if (this.killed) return false;
    if (message.term < this.currentTerm) {
      this.answer({ ...message, messageId: 0 }, "appendResult", { success: false, lastIndex: 0 });
      return false;
    }
    this.observeTerm(message.term);
    this.becomeFollower();
    this.leaderId = message.leaderId;
    this.resetTimer();
    return true;
  }

  appendEntries(message: Append): void {
    if (!this.follow(message)) return;
    const { prevLogIndex, prevLogTerm, entries } = message;
    if (prevLogIndex >= this.base.index && this.termAt(prevLogIndex) !== prevLogTerm) {
      const refusal = { success: false, refused: prevLogIndex, lastIndex: this.guessMatch(prevLogIndex) };
      return this.answer(message, "appendResult", refusal);
    }
    this.store(prevLogIndex + 1, entries);
    const lastIndex = prevLogIndex + entries.length;
    this.commit(Math.min(message.leaderCommit, lastIndex));
    this.answer(message, "appendResult", { success: true, lastIndex });
  }

  /** Returns where the leader should retry: at the end of this log, or before the conflicting term. */
  private guessMatch(refused: number): number {
    if (refused > this.lastIndex) return this.lastIndex;
    let index = refused - 1;
    while (index > this.commitIndex && this.termAt(index) === this.termAt(refused)) index--;
    return index;
  }

  private store(first: number, entries: Entry[]): void {
    const known = entries.findIndex(({ term }, i) => first + i > this.base.index && this.termAt(first + i) !== term);
    if (known < 0) return;
    if (first + known <= this.lastIndex) this.truncateFrom(first + known);
    for (const entry of entries.slice(known)) this.append(entry);
    this.persist();
  }

  installSnapshot(chunk: Chunk): void {
    if (!this.follow(chunk)) return;
    const index = chunk.lastIncludedIndex;
    if (index > this.commitIndex) this.takeChunk(chunk);
    if (index <= this.commitIndex) return this.answer(chunk, "appendResult", { success: true, lastIndex: index });
    const received = this.incoming?.index === index ? this.incoming.data.length : 0;
    this.answer(chunk, "chunkResult", { snapshotIndex: index, received });
  }

  private takeChunk(chunk: Chunk): void {
    const { lastIncludedIndex: index, lastIncludedTerm: term } = chunk;
    if (this.incoming === undefined || this.incoming.index < index) this.incoming = { index, term, data: "" };
    if (this.incoming.index !== index || chunk.offset !== this.incoming.data.length) return;
    this.incoming.data += chunk.data;
    if (chunk.done) this.install(this.incoming);
  }

  private install(snapshot: Snapshot): void {
    this.incoming = undefined;
    this.rebase(snapshot);
    this.commitIndex = this.lastApplied = snapshot.index;
    this.applyCh.send({ snapshot: snapshot.data, snapshotIndex: snapshot.index, snapshotTerm: snapshot.term });
  }

  // The log, and small helpers

  private termAt(index: number): number | undefined {
    return index === this.base.index ? this.base.term : this.log[index - this.base.index - 1]?.term;
  }

  private append(entry: Entry): void {
    this.log.push(entry);
    this.lastIndex++;
    this.lastTerm = entry.term;
  }

  private truncateFrom(index: number): void {
    this.log.length = index - this.base.index - 1;
    this.refreshLast();
  }

  /** Replaces entries with the snapshot that covers them. Later entries stay only if they match it. */
  private rebase(snapshot: Snapshot): void {
    const fits = this.termAt(snapshot.index) === snapshot.term;
    this.log = fits ? this.log.slice(snapshot.index - this.base.index) : [];
    this.base = snapshot;
    this.refreshLast();
    this.persist(snapshot.data);
  }

  private refreshLast(): void {
    this.lastIndex = this.base.index + this.log.length;
    this.lastTerm = this.log.at(-1)?.term ?? this.base.term;
  }

  private commit(index: number): void {
    this.commitIndex = Math.max(this.commitIndex, index);
    while (this.lastApplied < this.commitIndex) {
      const { command } = this.log[this.lastApplied - this.base.index];
      this.applyCh.send({ index: ++this.lastApplied, command });
    }
  }

  private persist(snapshot?: string): void {
    const { currentTerm: term, votedFor, log, base } = this;
    const saved: Saved = { term, votedFor, log, baseIndex: base.index, baseTerm: base.term };
    this.persister.save(JSON.stringify(saved), snapshot);
  }

  private restore(): void {
    const text = this.persister.readRaftState();
    if (text === undefined) return;
    const saved: Saved = JSON.parse(text);
    this.currentTerm = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;
    this.base = { index: saved.baseIndex, term: saved.baseTerm, data: this.persister.readSnapshot() ?? "" };
    this.commitIndex = this.lastApplied = saved.baseIndex;
    this.refreshLast();
  }

  private others(): number[] {
    return [...this.peers.keys()].filter((peer) => peer !== this.me);
  }

  private isMajority(count: number): boolean {
    return 2 * count > this.peers.length;
  }

  /** Returns the highest number that a majority has reached, given one number for each server. */
  private reachedByMajority(values: number[]): number {
    return values.sort((a, b) => b - a)[Math.floor(values.length / 2)];
  }

  private answer({ leaderId, messageId }: FromLeader, method: string, body: object): void {
    this.send(leaderId, method, { term: this.currentTerm, from: this.me, messageId, ...body });
  }

  private send(peer: number, method: string, message: object): void {
    void this.peers[peer].call(`Raft.${method}`, message);
  }
}
