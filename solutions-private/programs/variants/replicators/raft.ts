/** A Raft with one replicator for each follower, a log writer, pre-vote, leases, and snapshots in pieces. */
import { sleep, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

const HEARTBEAT_MS = 100;
const CALL_MS = 150;
const LEASE_MS = 500;
const ELECTION_MS = 600;
const QUORUM_MS = 1500;
const MAX_IN_FLIGHT = 8;
const MAX_BATCH = 256;

type Entry = { term: number; command: Json };
type Snapshot = { index: number; term: number; data: string };
type Saved = { term: number; votedFor: number | null; log: Entry[]; baseIndex: number; baseTerm: number };
type VoteArgs = { term: number; candidateId: number; lastLogIndex: number; lastLogTerm: number; isPre: boolean };
type VoteReply = { term: number; voteGranted: boolean };
type HeartbeatArgs = { term: number; leaderCommit: number };
type AppendArgs = HeartbeatArgs & { prevLogIndex: number; prevLogTerm: number; entries: Entry[] };
type AppendReply = { term: number; success: boolean; next: number };
type PieceArgs = { term: number; index: number; lastTerm: number; offset: number; data: string; done: boolean };
type PieceReply = { term: number; installed: boolean; offset: number };
type Transfer = { snapshot: Snapshot; offset: number };

/** Resolves to the promise's result, or to undefined on a timeout. */
export function within<T>(ms: number, promise: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(undefined), ms);
    void promise.then(resolve).then(() => clearTimeout(timer));
  });
}

/** A leader's state for one follower during one term. */
class Follower {
  match = 0;
  inFlight = 0;
  isPipelining = false;
  transfer: Transfer | undefined;
  /** The send time of the newest call that the follower has replied to. */
  confirmedAt = -Infinity;
  answeredAt = performance.now();
  wake = (): void => {};

  constructor(
    readonly peer: Peer,
    readonly term: number,
    public next: number,
  ) {}
}

export class Raft {
  private term = 0;
  private votedFor: number | null = null;
  private base: Snapshot = { index: 0, term: 0, data: "" };
  private log: Entry[] = [];
  private lastIndex = 0;
  private lastTerm = 0;
  private durableIndex = 0;
  private commitIndex = 0;
  private write: Promise<void> | undefined;
  private incoming = { id: "", data: "" };
  private followers: Follower[] = [];
  private isLeader = false;
  private isKilled = false;
  /** Replies count only in the round that requested them. */
  private round = 0;
  /** Starts at boot, because a lease may depend on a reply from before the crash. */
  private heardLeaderAt = performance.now();
  private timer: ReturnType<typeof setTimeout> | undefined;
  private readonly others: Peer[];
  private readonly quorum: number;

  constructor(
    peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.others = peers.filter((_, id) => id !== me);
    this.quorum = Math.floor(peers.length / 2) + 1;
    this.restore();
    this.resetTimer();
  }

  getState(): RaftState {
    return { term: this.term, isLeader: this.isLeader };
  }

  start(command: Json): StartResult {
    if (!this.isLeader) return { index: -1, ...this.getState() };
    this.push({ term: this.term, command: structuredClone(command) });
    void this.flush(this.lastIndex).then(() => this.advanceCommit());
    for (const f of this.followers) f.wake();
    return { index: this.lastIndex, ...this.getState() };
  }

  snapshot(index: number, data: string): void {
    if (index > this.base.index) this.compact({ index, term: this.termAt(index)!, data });
  }

  kill(): void {
    this.isKilled = true;
    this.stepDown();
  }

  // The log and its writer

  private termAt(index: number): number | undefined {
    return index === this.base.index ? this.base.term : this.log[index - this.base.index - 1]?.term;
  }

  private push(entry: Entry): void {
    this.log.push(entry);
    this.lastIndex++;
    this.lastTerm = entry.term;
  }

  private refreshLast(): void {
    this.lastIndex = this.base.index + this.log.length;
    this.lastTerm = this.log.at(-1)?.term ?? this.base.term;
  }

  private truncateFrom(index: number): void {
    this.log.length = index - this.base.index - 1;
    this.durableIndex = Math.min(this.durableIndex, index - 1);
    this.refreshLast();
  }

  private compact(snapshot: Snapshot): void {
    const matches = this.termAt(snapshot.index) === snapshot.term;
    this.log = matches ? this.log.slice(snapshot.index - this.base.index) : [];
    this.base = snapshot;
    this.refreshLast();
    this.save(snapshot.data);
  }

  /** Waits until the log is saved up to the index. Entries that come close together share one write. */
  private async flush(index: number): Promise<void> {
    if (index <= this.durableIndex) return;
    this.write ??= sleep(1 + Math.random() * 4).then(() => {
      this.write = undefined;
      this.save();
    });
    await this.write;
  }

  private save(snapshot?: string): void {
    const { term, votedFor, log, base } = this;
    const saved: Saved = { term, votedFor, log, baseIndex: base.index, baseTerm: base.term };
    this.persister.save(JSON.stringify(saved), snapshot);
    this.durableIndex = this.lastIndex;
  }

  private restore(): void {
    const text = this.persister.readRaftState();
    if (text === undefined) return;
    const saved = JSON.parse(text) as Saved;
    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;
    this.base = { index: saved.baseIndex, term: saved.baseTerm, data: this.persister.readSnapshot() ?? "" };
    this.refreshLast();
    this.commitIndex = this.base.index;
    this.durableIndex = this.lastIndex;
  }

  private commitTo(index: number): void {
    while (this.commitIndex < index) {
      const { command } = this.log[this.commitIndex - this.base.index];
      this.applyCh.send({ index: ++this.commitIndex, command: structuredClone(command) });
    }
  }

  // Elections

  private resetTimer(): void {
    clearTimeout(this.timer);
    if (!this.isKilled) this.timer = setTimeout(() => this.onTimeout(), ELECTION_MS * (1 + Math.random()));
  }

  private onTimeout(): void {
    this.resetTimer();
    if (!this.isLeader) this.canvass(true, () => this.campaign());
  }

  private campaign(): void {
    this.setVote(this.term + 1, this.me);
    this.resetTimer();
    this.canvass(false, () => this.lead());
  }

  private canvass(isPre: boolean, onWin: () => void): void {
    const round = ++this.round;
    const term = isPre ? this.term + 1 : this.term;
    const args = { term, candidateId: this.me, lastLogIndex: this.lastIndex, lastLogTerm: this.lastTerm, isPre };
    let votes = 1;
    const count = (reply: VoteReply | undefined): void => {
      if (reply === undefined || this.isKilled) return;
      this.observe(reply.term);
      if (round === this.round && reply.voteGranted && ++votes === this.quorum) onWin();
    };
    for (const peer of this.others) void peer.call<VoteReply>("Raft.requestVote", args).then(count);
    if (this.quorum === 1) onWin();
  }

  requestVote(args: VoteArgs): VoteReply {
    const hasLeader = this.isLeader || performance.now() - this.heardLeaderAt < ELECTION_MS;
    if (this.isKilled || hasLeader || args.term < this.term) return { term: this.term, voteGranted: false };
    const isCurrent = (args.lastLogTerm - this.lastTerm || args.lastLogIndex - this.lastIndex) >= 0;
    if (args.isPre) return { term: this.term, voteGranted: isCurrent && args.term > this.term };
    this.observe(args.term);
    const voteGranted = isCurrent && (this.votedFor === null || this.votedFor === args.candidateId);
    if (voteGranted) {
      this.setVote(args.term, args.candidateId);
      this.resetTimer();
    }
    return { term: this.term, voteGranted };
  }

  private setVote(term: number, votedFor: number | null): void {
    this.term = term;
    this.votedFor = votedFor;
    this.save();
  }

  private observe(term: number): void {
    if (term <= this.term) return;
    this.stepDown();
    this.setVote(term, null);
  }

  private stepDown(): void {
    this.isLeader = false;
    this.round++;
    for (const f of this.followers.splice(0)) f.wake();
    if (this.isKilled) clearTimeout(this.timer);
  }

  // The leader

  private lead(): void {
    this.isLeader = true;
    this.followers = this.others.map((peer) => new Follower(peer, this.term, this.lastIndex + 1));
    for (const f of this.followers) void this.replicate(f);
    void this.sendHeartbeats(this.term);
  }

  private leads(term: number): boolean {
    return this.isLeader && this.term === term;
  }

  /** Returns the highest value that a majority has reached. */
  private agreed(own: number, of: (f: Follower) => number): number {
    return [own, ...this.followers.map(of)].sort((a, b) => b - a)[this.quorum - 1];
  }

  /** Calls a follower. Returns undefined if this server has lost leadership in the meantime. */
  private async call<R extends { term: number }>(f: Follower, method: string, args: object): Promise<R | undefined> {
    const sentAt = performance.now();
    const reply = await f.peer.call<R>(method, args);
    if (reply !== undefined && !this.isKilled) this.observe(reply.term);
    if (reply?.term !== f.term || !this.leads(f.term)) return undefined;
    f.confirmedAt = Math.max(f.confirmedAt, sentAt);
    f.answeredAt = performance.now();
    return reply;
  }

  private async sendHeartbeats(term: number): Promise<void> {
    while (this.leads(term)) {
      if (performance.now() - this.agreed(Infinity, (f) => f.answeredAt) > QUORUM_MS) return this.stepDown();
      for (const f of this.followers) void this.ping(f);
      await sleep(HEARTBEAT_MS);
    }
  }

  private ping(f: Follower): Promise<unknown> {
    return this.call(f, "Raft.heartbeat", { term: f.term, leaderCommit: Math.min(this.commitIndex, f.match) });
  }

  private async replicate(f: Follower): Promise<void> {
    while (this.leads(f.term)) {
      if (f.next <= this.base.index) await this.oneCall(this.sendPiece(f));
      else if (!f.isPipelining) await this.oneCall(this.sendEntries(f, this.batchFor(f)));
      else if (f.next <= this.lastIndex && f.inFlight < MAX_IN_FLIGHT) void this.pipeline(f);
      else await new Promise<void>((resolve) => (f.wake = resolve));
      await sleep(1); // lets more entries join the batch
    }
  }

  /** Waits for one call, and backs off if it fails early. A reply after the timeout is still used. */
  private async oneCall(answered: Promise<boolean>): Promise<void> {
    if ((await within(CALL_MS, answered)) === false) await sleep(CALL_MS / 3);
  }

  private async pipeline(f: Follower): Promise<void> {
    const args = this.batchFor(f);
    f.next += args.entries.length;
    f.inFlight++;
    const answered = await within(CALL_MS, this.sendEntries(f, args));
    f.inFlight--;
    if (!answered) this.rewind(f, f.match + 1);
    f.wake();
  }

  private rewind(f: Follower, next: number): void {
    f.isPipelining = false;
    f.next = Math.max(f.match + 1, Math.min(f.next, next));
    f.wake();
  }

  private batchFor(f: Follower): AppendArgs {
    const prevLogIndex = f.next - 1;
    const prevLogTerm = this.termAt(prevLogIndex)!;
    const from = prevLogIndex - this.base.index;
    const entries = this.log.slice(from, from + MAX_BATCH);
    return { term: f.term, prevLogIndex, prevLogTerm, entries, leaderCommit: this.commitIndex };
  }

  private async sendEntries(f: Follower, args: AppendArgs): Promise<boolean> {
    const reply = await this.call<AppendReply>(f, "Raft.appendEntries", args);
    if (reply === undefined) return false;
    if (reply.success) this.acknowledge(f, reply.next - 1);
    else this.rewind(f, reply.next);
    return true;
  }

  private acknowledge(f: Follower, index: number): void {
    f.match = Math.max(f.match, index);
    f.next = Math.max(f.next, f.match + 1);
    f.isPipelining ||= this.lastIndex - f.match < MAX_BATCH && f.next === f.match + 1;
    this.advanceCommit();
  }

  private advanceCommit(): void {
    if (!this.isLeader) return;
    const index = this.agreed(this.durableIndex, (f) => f.match);
    if (this.termAt(index) === this.term) this.commitTo(index);
  }

  /** A transfer in progress keeps its snapshot, even if there is a newer one. */
  private async sendPiece(f: Follower): Promise<boolean> {
    const transfer = (f.transfer ??= { snapshot: this.base, offset: 0 });
    const { offset } = transfer;
    const { index, term: lastTerm, data } = transfer.snapshot;
    const end = offset + Math.max(16, Math.ceil(data.length / 4));
    const args = { term: f.term, index, lastTerm, offset, data: data.slice(offset, end), done: end >= data.length };
    const reply = await this.call<PieceReply>(f, "Raft.installSnapshot", args);
    if (reply !== undefined && transfer.offset === offset) transfer.offset = reply.offset;
    if (reply?.installed) this.acknowledge(f, index);
    if (reply?.installed && f.transfer === transfer) f.transfer = undefined;
    return reply !== undefined;
  }

  /** Returns the index at which a read is safe, or undefined if this server can't tell. */
  async readIndex(): Promise<number | undefined> {
    const { term, commitIndex } = this;
    if (!this.isLeader || this.termAt(commitIndex) !== term) return undefined;
    const hasLease = performance.now() < this.agreed(Infinity, (f) => f.confirmedAt) + LEASE_MS;
    return hasLease || (await within(CALL_MS, this.verifyLeader())) ? commitIndex : undefined;
  }

  private verifyLeader(): Promise<boolean> {
    let acks = 1;
    return new Promise((resolve) => {
      for (const f of this.followers) void this.ping(f).then((ok) => ok && ++acks === this.quorum && resolve(true));
    });
  }

  // The follower

  private follow(term: number): boolean {
    if (this.isKilled || term < this.term) return false;
    this.observe(term);
    this.stepDown();
    this.heardLeaderAt = performance.now();
    this.resetTimer();
    return true;
  }

  heartbeat(args: HeartbeatArgs): { term: number } {
    if (this.follow(args.term)) this.commitTo(args.leaderCommit);
    return { term: this.term };
  }

  async appendEntries(args: AppendArgs): Promise<AppendReply> {
    const { prevLogIndex, prevLogTerm, entries } = args;
    const fits = prevLogIndex < this.base.index || this.termAt(prevLogIndex) === prevLogTerm;
    if (!this.follow(args.term) || !fits) return { term: this.term, success: false, next: this.hint(prevLogIndex) };
    entries.forEach((entry, i) => this.store(prevLogIndex + 1 + i, entry));
    const end = prevLogIndex + entries.length;
    await this.flush(end);
    const success = this.term === args.term;
    if (success) this.commitTo(Math.min(args.leaderCommit, end));
    return { term: this.term, success, next: end + 1 };
  }

  private store(index: number, entry: Entry): void {
    if (index <= this.base.index || this.termAt(index) === entry.term) return;
    if (index <= this.lastIndex) this.truncateFrom(index);
    this.push(entry);
  }

  /** Returns where the leader should retry: at the end of the log, or at the start of the conflicting term. */
  private hint(index: number): number {
    if (index > this.lastIndex) return this.lastIndex + 1;
    while (index > this.commitIndex + 1 && this.termAt(index - 1) === this.termAt(index)) index--;
    return index;
  }

  installSnapshot(args: PieceArgs): PieceReply {
    if (!this.follow(args.term)) return { term: this.term, installed: false, offset: 0 };
    if (args.index > this.commitIndex) this.takePiece(args);
    return { term: this.term, installed: args.index <= this.commitIndex, offset: this.incoming.data.length };
  }

  private takePiece(args: PieceArgs): void {
    const id = `${args.term}/${args.index}`;
    if (id !== this.incoming.id) this.incoming = { id, data: "" };
    if (args.offset !== this.incoming.data.length) return;
    this.incoming.data += args.data;
    if (args.done) this.install({ index: args.index, term: args.lastTerm, data: this.incoming.data });
  }

  private install(snapshot: Snapshot): void {
    this.incoming = { id: "", data: "" };
    this.compact(snapshot);
    this.commitIndex = snapshot.index;
    this.applyCh.send({ snapshot: snapshot.data, snapshotIndex: snapshot.index, snapshotTerm: snapshot.term });
  }
}
