/** A Raft with a signal-driven task for each follower, a delayed writer, pre-vote, leases and snapshots in pieces. */
import { sleep, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

const HEARTBEAT_MS = 70;
/** For this long after a leader's message, a server supports no candidate. It is also the shortest election timeout. */
const LOYALTY_MS = 400;
const LEASE_MS = 320;
const STALL_MS = 130;
const WINDOW = 4;
const BATCH = 32;

type Entry = { term: number; command: Json };
type Snapshot = { index: number; term: number; data: string };
type Reply = { term: number };
type VoteArgs = { term: number; candidateId: number; lastLogIndex: number; lastLogTerm: number };
type VoteReply = Reply & { voteGranted: boolean };
type BeatArgs = { term: number; leaderCommit: number };
type AppendArgs = BeatArgs & { prevLogIndex: number; prevLogTerm: number; entries: Entry[] };
type AppendReply = Reply & { success: boolean; retryFrom: number };
type Piece = Reply & {
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  offset: number;
  data: string;
  done: boolean;
};
type PieceReply = Reply & { received: number; installed: boolean };
type Flight = { sentAt: number };

/** Wakes every task that waits for it. */
export class Signal {
  private waiting: (() => void)[] = [];

  wait(): Promise<void> {
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  raise(): void {
    for (const resolve of this.waiting.splice(0)) resolve();
  }
}

/** A leader's state for one follower during one term. */
class Link {
  match = 0;
  /** The round and the send time of the newest heartbeat that the follower has replied to. */
  round = 0;
  heardAt = -Infinity;
  transfer?: { snapshot: Snapshot; offset: number } | undefined;
  readonly flights = new Set<Flight>();
  readonly wake = new Signal();

  /** `next` is the first entry that the follower seems to lack, and `sent` is the last one in flight. */
  constructor(
    readonly peer: Peer,
    readonly term: number,
    public next: number,
    public sent = next - 1,
  ) {}

  takeOff(): Flight {
    const flight = { sentAt: performance.now() };
    this.flights.add(flight);
    return flight;
  }

  /** Treats everything in flight as lost. */
  rewind(): void {
    this.flights.clear();
    this.sent = this.next - 1;
    this.wake.raise();
  }
}

export class Raft {
  private term = 0;
  private votedFor: number | null = null;
  private log: Entry[] = [];
  private base: Snapshot = { index: 0, term: 0, data: "" };
  private role: "follower" | "candidate" | "leader" | "dead" = "follower";
  private commitIndex = 0;
  /** The state on disk. Up to `index`, it agrees with the log in memory. */
  private disk = { term: 0, votedFor: null as number | null, index: 0, baseIndex: 0 };
  private writing?: Promise<void> | undefined;
  private timer?: ReturnType<typeof setTimeout> | undefined;
  /** Increases whenever the election timer is set, which cancels the election in progress. */
  private campaignId = 0;
  /** A server may have renewed a lease just before it crashed, so its boot counts as a leader's message. */
  private leaderSeenAt = performance.now();
  private incoming?: { term: number; index: number; data: string } | undefined;
  private links: Link[] = [];
  private round = 0;
  private readonly beatSignal = new Signal();

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    const saved = persister.readRaftState();
    if (saved !== undefined) this.restore(saved);
    this.setElectionTimer();
  }

  getState(): RaftState {
    return { term: this.term, isLeader: this.role === "leader" };
  }

  start(command: Json): StartResult {
    if (this.role !== "leader") return { index: 0, ...this.getState() };
    this.log.push({ term: this.term, command });
    void this.write();
    for (const link of this.links) link.wake.raise();
    return { index: this.lastIndex, ...this.getState() };
  }

  snapshot(index: number, data: string): void {
    if (index > this.base.index) this.rebase({ index, term: this.termAt(index), data });
  }

  kill(): void {
    this.role = "dead";
    clearTimeout(this.timer);
  }

  // The log and its writer

  private get lastIndex(): number {
    return this.base.index + this.log.length;
  }

  private termAt(index: number): number {
    return index === this.base.index ? this.base.term : (this.log[index - this.base.index - 1]?.term ?? -1);
  }

  /** Drops the entry at `index` and all after it. */
  private cut(index: number): void {
    this.log.length = index - this.base.index - 1;
    this.disk.index = Math.min(this.disk.index, index - 1);
  }

  private rebase(snapshot: Snapshot): void {
    this.log = this.log.slice(snapshot.index - this.base.index);
    this.base = snapshot;
    void this.write();
  }

  /** Schedules a save in a few milliseconds, which includes all changes until then. */
  private write(): Promise<void> {
    return (this.writing ??= sleep(2 + Math.random() * 6).then(() => {
      this.writing = undefined;
      if (this.role !== "dead") this.save();
    }));
  }

  private save(): void {
    const { term, votedFor, log, base } = this;
    const state = JSON.stringify({ term, votedFor, log, baseIndex: base.index, baseTerm: base.term });
    this.persister.save(state, base.index > this.disk.baseIndex ? base.data : undefined);
    this.disk = { term, votedFor, index: this.lastIndex, baseIndex: base.index };
    if (this.role === "leader") this.countCopies();
  }

  /** Waits until the disk holds the term, the vote, and the log up to `index`. */
  private async durable(index = 0): Promise<void> {
    const { disk } = this;
    if (disk.term !== this.term || disk.votedFor !== this.votedFor || disk.index < index) await this.write();
  }

  private restore(saved: string): void {
    const { term, votedFor, log, baseIndex, baseTerm } = JSON.parse(saved);
    this.term = term;
    this.votedFor = votedFor;
    this.log = log;
    this.base = { index: baseIndex, term: baseTerm, data: this.persister.readSnapshot() ?? "" };
    this.commitIndex = baseIndex;
    this.disk = { term, votedFor, index: this.lastIndex, baseIndex };
  }

  private commit(upTo: number): void {
    while (this.role !== "dead" && this.commitIndex < upTo) {
      const index = ++this.commitIndex;
      this.applyCh.send({ index, command: this.log[index - this.base.index - 1].command });
    }
  }

  // Elections

  private setElectionTimer(): void {
    clearTimeout(this.timer);
    this.campaignId++;
    if (this.role !== "dead") this.timer = setTimeout(() => void this.campaign(), LOYALTY_MS * (1 + Math.random()));
  }

  /** Moves on to `term` as a follower, if that term is newer. */
  private observe(term: number): void {
    if (term <= this.term || this.role === "dead") return;
    if (this.role === "leader") this.setElectionTimer();
    this.role = "follower";
    this.term = term;
    this.votedFor = null;
    for (const link of this.links.splice(0)) link.wake.raise();
    this.beatSignal.raise();
    void this.write();
  }

  private async campaign(): Promise<void> {
    this.setElectionTimer();
    if (!(await this.canvass("Raft.preVote", this.term + 1))) return;
    this.role = "candidate";
    this.term++;
    this.votedFor = this.me;
    this.setElectionTimer();
    if (await this.canvass("Raft.requestVote", this.term)) this.lead();
  }

  /** Requests votes from all peers. Resolves to true if a majority agrees before this election is canceled. */
  private async canvass(method: "Raft.preVote" | "Raft.requestVote", term: number): Promise<boolean> {
    const [id, ownTerm] = [this.campaignId, this.term];
    const current = () => id === this.campaignId && ownTerm === this.term && this.role !== "dead";
    await this.durable();
    if (!current() || this.peers.length === 1) return current();
    const args = { term, candidateId: this.me, lastLogIndex: this.lastIndex, lastLogTerm: this.termAt(this.lastIndex) };
    let votes = 1;
    return new Promise((resolve) =>
      this.others().forEach(async (peer) => {
        const reply = await peer.call<VoteReply>(method, args);
        if (reply) this.observe(reply.term);
        if (reply?.voteGranted && ++votes > this.peers.length / 2) resolve(current());
      }),
    );
  }

  private others(): Peer[] {
    return this.peers.filter((_, id) => id !== this.me);
  }

  private isLoyal(): boolean {
    return performance.now() - this.leaderSeenAt < LOYALTY_MS;
  }

  private isUpToDate(args: VoteArgs): boolean {
    const lastTerm = this.termAt(this.lastIndex);
    return args.lastLogTerm > lastTerm || (args.lastLogTerm === lastTerm && args.lastLogIndex >= this.lastIndex);
  }

  /** Replies whether this server would vote for the caller. Changes no state. */
  async preVote(args: VoteArgs): Promise<VoteReply> {
    await this.durable();
    const isFree = this.role !== "leader" && !this.isLoyal();
    return { term: this.term, voteGranted: isFree && args.term > this.term && this.isUpToDate(args) };
  }

  async requestVote(args: VoteArgs): Promise<VoteReply> {
    const listens = !this.isLoyal();
    if (listens) this.observe(args.term);
    const mayVote = args.term === this.term && (this.votedFor ?? args.candidateId) === args.candidateId;
    const voteGranted = listens && mayVote && this.isUpToDate(args);
    if (voteGranted) {
      this.votedFor = args.candidateId;
      this.setElectionTimer();
    }
    await this.durable();
    return { term: this.term, voteGranted: voteGranted && args.term === this.term };
  }

  // The leader

  private lead(): void {
    clearTimeout(this.timer);
    this.role = "leader";
    this.links = this.others().map((peer) => new Link(peer, this.term, this.lastIndex + 1));
    void this.keepBeating(this.term);
    for (const link of this.links) void this.replicate(link);
  }

  private leads(term: number): boolean {
    return this.role === "leader" && this.term === term;
  }

  /** Adopts a higher term from a reply, and returns whether the reply is still valid. */
  private counts<R extends Reply>(link: Link, reply: R | undefined): reply is R {
    if (reply) this.observe(reply.term);
    return reply !== undefined && this.leads(link.term);
  }

  /** Returns the highest value that a majority has reached. */
  private quorum(own: number, valueOf: (link: Link) => number): number {
    return [own, ...this.links.map(valueOf)].sort((a, b) => (a > b ? -1 : a < b ? 1 : 0))[this.peers.length >> 1];
  }

  private async keepBeating(term: number): Promise<void> {
    while (this.leads(term)) {
      this.round++;
      for (const link of this.links) void this.beat(link, this.round);
      this.beatSignal.raise();
      await sleep(HEARTBEAT_MS);
    }
  }

  /** A heartbeat has no consistency check, so it commits only entries that the follower is known to have. */
  private async beat(link: Link, round: number): Promise<void> {
    const sentAt = performance.now();
    const args = { term: link.term, leaderCommit: Math.min(this.commitIndex, link.match) };
    const answer = await link.peer.call<Reply>("Raft.heartbeat", args);
    if (!this.counts(link, answer)) return;
    link.round = Math.max(link.round, round);
    link.heardAt = Math.max(link.heardAt, sentAt);
    this.beatSignal.raise();
    if ([...link.flights].some((flight) => performance.now() - flight.sentAt > STALL_MS)) link.rewind();
  }

  /** Replicates to one follower. Sends while there is work and the window has room, and otherwise waits for the signal. */
  private async replicate(link: Link): Promise<void> {
    while (this.leads(link.term)) {
      const isIdle = link.flights.size === 0;
      const isCompacted = link.sent < this.base.index;
      const canStream = link.next === link.match + 1 && link.flights.size < WINDOW && link.sent < this.lastIndex;
      if (isCompacted && isIdle) void this.sendPiece(link);
      else if (!isCompacted && (canStream || (isIdle && link.match < this.lastIndex))) void this.sendEntries(link);
      else await link.wake.wait();
    }
  }

  private async sendEntries(link: Link): Promise<void> {
    const [flight, prev] = [link.takeOff(), link.sent];
    const entries = this.log.slice(prev - this.base.index, prev - this.base.index + BATCH);
    link.sent += entries.length;
    const args = {
      term: link.term,
      prevLogIndex: prev,
      prevLogTerm: this.termAt(prev),
      leaderCommit: this.commitIndex,
    };
    const reply = await link.peer.call<AppendReply>("Raft.appendEntries", { ...args, entries });
    if (!this.counts(link, reply)) return;
    if (reply.success) {
      link.flights.delete(flight);
      this.acknowledge(link, prev + entries.length);
    } else if (prev > link.match && (link.flights.has(flight) || reply.retryFrom < link.next)) {
      link.next = Math.max(link.match + 1, Math.min(link.next, reply.retryFrom));
      link.rewind();
    }
  }

  /** Sends the next chunk. A transfer keeps the snapshot that it started with. */
  private async sendPiece(link: Link): Promise<void> {
    const flight = link.takeOff();
    const transfer = (link.transfer ??= { snapshot: this.base, offset: 0 });
    const { snapshot, offset } = transfer;
    const end = offset + Math.max(16, Math.ceil(snapshot.data.length / 3));
    const piece = { offset, data: snapshot.data.slice(offset, end), done: end >= snapshot.data.length };
    const args = { term: link.term, lastIncludedIndex: snapshot.index, lastIncludedTerm: snapshot.term, ...piece };
    const reply = await link.peer.call<PieceReply>("Raft.installSnapshot", args);
    if (!this.counts(link, reply)) return;
    const isAwaited = link.flights.delete(flight);
    // The transfer may have ended meanwhile, and the next one waits until nothing is in flight.
    if (link.transfer !== transfer) link.wake.raise();
    if (reply.installed) return this.acknowledge(link, snapshot.index);
    if (link.transfer === transfer && (isAwaited || reply.received > transfer.offset)) {
      transfer.offset = reply.received;
      link.rewind();
    }
  }

  private acknowledge(link: Link, index: number): void {
    link.match = Math.max(link.match, index);
    link.next = Math.max(link.next, link.match + 1);
    link.sent = Math.max(link.sent, link.match);
    if (link.transfer && link.transfer.snapshot.index <= link.match) link.transfer = undefined;
    link.wake.raise();
    this.countCopies();
  }

  private countCopies(): void {
    const index = this.quorum(this.disk.index, (link) => link.match);
    if (this.termAt(index) === this.term) this.commit(index);
  }

  /** Returns the index that a read must wait for, or undefined if this server can't confirm its leadership. */
  async readIndex(): Promise<number | undefined> {
    const { term, commitIndex, round } = this;
    if (!this.leads(term) || this.termAt(commitIndex) !== term) return undefined;
    if (this.hasLease()) return commitIndex;
    while (this.leads(term) && this.quorum(Infinity, (link) => link.round) <= round) await this.beatSignal.wait();
    return this.leads(term) ? commitIndex : undefined;
  }

  private hasLease(): boolean {
    return performance.now() < this.quorum(Infinity, (link) => link.heardAt) + LEASE_MS;
  }

  // The follower

  /** Follows the sender if it is the current leader, and returns whether it is. */
  private follow(term: number): boolean {
    this.observe(term);
    if (term < this.term || this.role === "dead") return false;
    this.role = "follower";
    this.leaderSeenAt = performance.now();
    this.setElectionTimer();
    return true;
  }

  async heartbeat(args: BeatArgs): Promise<Reply> {
    if (this.follow(args.term)) this.commit(args.leaderCommit);
    await this.durable();
    return { term: this.term };
  }

  /** The reply carries the term after the save: if the log was cut meanwhile, the old leader steps down. */
  async appendEntries(args: AppendArgs): Promise<AppendReply> {
    const prev = args.prevLogIndex;
    const success = this.follow(args.term) && (prev < this.base.index || this.termAt(prev) === args.prevLogTerm);
    const retryFrom = success ? 0 : this.retryPoint(prev);
    const lastNew = prev + args.entries.length;
    if (success) {
      args.entries.forEach((entry, i) => this.store(prev + 1 + i, entry));
      this.commit(Math.min(args.leaderCommit, lastNew));
    }
    await this.durable(success ? lastNew : 0);
    return { term: this.term, success, retryFrom };
  }

  private store(index: number, entry: Entry): void {
    if (index <= this.base.index || this.termAt(index) === entry.term) return;
    if (index <= this.lastIndex) this.cut(index);
    this.log.push(entry);
  }

  /** Returns where the leader should retry: at the end of this log, or at the start of the conflicting term. */
  private retryPoint(prev: number): number {
    if (prev > this.lastIndex) return this.lastIndex + 1;
    let index = prev;
    while (index > this.commitIndex + 1 && this.termAt(index - 1) === this.termAt(prev)) index--;
    return index;
  }

  async installSnapshot(args: Piece): Promise<PieceReply> {
    const index = args.lastIncludedIndex;
    const isWanted = this.follow(args.term) && index > this.commitIndex;
    const received = isWanted ? this.collect(args) : 0;
    const installed = index <= this.commitIndex;
    await this.durable(installed ? index : 0);
    return { term: this.term, received, installed };
  }

  /** Appends a chunk if it is the next one, and returns how much of its snapshot has arrived. */
  private collect(piece: Piece): number {
    const { term, lastIncludedIndex: index } = piece;
    if (this.incoming?.term !== term || this.incoming.index !== index) this.incoming = { term, index, data: "" };
    const { incoming } = this;
    if (piece.offset !== incoming.data.length) return incoming.data.length;
    incoming.data += piece.data;
    if (piece.done) this.install({ index, term: piece.lastIncludedTerm, data: incoming.data });
    return incoming.data.length;
  }

  private install(snapshot: Snapshot): void {
    if (this.termAt(snapshot.index) !== snapshot.term) this.cut(this.commitIndex + 1);
    this.rebase(snapshot);
    this.incoming = undefined;
    this.commitIndex = snapshot.index;
    this.applyCh.send({ snapshot: snapshot.data, snapshotIndex: snapshot.index, snapshotTerm: snapshot.term });
  }
}
