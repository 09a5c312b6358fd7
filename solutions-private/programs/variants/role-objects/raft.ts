/** A Raft whose roles are objects that are swapped, with pre-vote, leader leases, pipelining and chunked snapshots. */
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

const HEARTBEAT_MS = 100;
const ELECTION_MIN_MS = 1000;
const ELECTION_MAX_MS = 2000;
const VOTE_RETRY_MS = 250;
/** Shorter than the time for which a follower denies votes after hearing from its leader. */
const LEASE_MS = 0.9 * ELECTION_MIN_MS;
const MAX_BATCH = 32;
const MAX_IN_FLIGHT = 4;
const CHUNK_LENGTH = 512;

type Entry = { term: number; command: Json };
type Snapshot = { index: number; term: number; data: string };
type Timer = ReturnType<typeof setTimeout>;

type VoteArgs = { term: number; candidateId: number; lastLogIndex: number; lastLogTerm: number; preVote: boolean };
type VoteReply = { term: number; voteGranted: boolean };
type FromLeader = { term: number; leaderId: number };
type AppendArgs = FromLeader & { prevLogIndex: number; prevLogTerm: number; entries: Entry[]; leaderCommit: number };
/** A rejection tells the leader where to retry. */
type AppendReply = { term: number; success: boolean; conflictIndex?: number };
type ChunkArgs = FromLeader & {
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  offset: number;
  data: string;
  done: boolean;
};
/** `received` is how much of this snapshot the follower holds, if it still needs the rest. */
type ChunkReply = { term: number; installed: boolean; received: number };

/** The last snapshot, and the entries after it. */
class Log {
  constructor(
    public snapshot: Snapshot = { index: 0, term: 0, data: "" },
    public entries: Entry[] = [],
  ) {}

  get lastIndex(): number {
    return this.snapshot.index + this.entries.length;
  }

  get lastTerm(): number {
    return this.entries.at(-1)?.term ?? this.snapshot.term;
  }

  /** Returns undefined if the entry was discarded or doesn't exist yet. */
  termAt(index: number): number | undefined {
    return index === this.snapshot.index ? this.snapshot.term : this.entries[this.position(index)]?.term;
  }

  read(from: number, count: number): Entry[] {
    return this.entries.slice(this.position(from), this.position(from) + count);
  }

  /** Stores entries that follow `prevIndex`, and returns whether the log has changed. */
  merge(prevIndex: number, entries: Entry[]): boolean {
    const isNew = (entry: Entry, index: number) => index > this.snapshot.index && this.termAt(index) !== entry.term;
    const first = entries.findIndex((entry, i) => isNew(entry, prevIndex + 1 + i));
    if (first < 0) return false;
    this.entries.splice(this.position(prevIndex + 1 + first), Infinity, ...entries.slice(first));
    return true;
  }

  /** Later entries stay only if they match the snapshot. */
  compact(snapshot: Snapshot): void {
    const fits = this.termAt(snapshot.index) === snapshot.term;
    this.entries = fits ? this.read(snapshot.index + 1, Infinity) : [];
    this.snapshot = snapshot;
  }

  private position(index: number): number {
    return index - this.snapshot.index - 1;
  }
}

/** Applies committed entries, in separate events. */
class Applier {
  private lastApplied: number;
  private snapshotDue = false;
  private timer?: Timer | undefined;

  constructor(
    private readonly node: Node,
    private readonly applyCh: ApplyCh,
  ) {
    this.lastApplied = node.log.snapshot.index;
  }

  wake(): void {
    this.timer ??= setTimeout(() => this.run(), 0);
  }

  restore(): void {
    this.snapshotDue = true;
    this.wake();
  }

  private run(): void {
    this.timer = undefined;
    if (this.node.killed) return;
    if (this.snapshotDue) this.passUpSnapshot();
    for (const { command } of this.node.log.read(this.lastApplied + 1, this.node.commitIndex - this.lastApplied)) {
      this.applyCh.send({ index: ++this.lastApplied, command });
    }
  }

  private passUpSnapshot(): void {
    const { index, term, data } = this.node.log.snapshot;
    this.snapshotDue = false;
    this.lastApplied = index;
    this.applyCh.send({ snapshot: data, snapshotIndex: index, snapshotTerm: term });
  }
}

/** The state that all roles share. */
class Node {
  term = 0;
  votedFor: number | null = null;
  log = new Log();
  commitIndex: number;
  /** Until this time a leader's lease may depend on this server, so it supports no candidate. */
  loyalUntil = 0;
  killed = false;
  role: Role = new Follower(this);
  readonly applier: Applier;
  readonly others: number[];
  readonly majority: number;

  constructor(
    readonly peers: readonly Peer[],
    readonly me: number,
    private readonly persister: Persister,
    applyCh: ApplyCh,
  ) {
    this.others = [...peers.keys()].filter((id) => id !== me);
    this.majority = Math.floor(peers.length / 2) + 1;
    this.load();
    this.commitIndex = this.log.snapshot.index;
    this.applier = new Applier(this, applyCh);
    this.role.enter();
  }

  become<R extends Role>(role: R): R {
    this.role.leave();
    this.role = role;
    role.enter();
    return role;
  }

  /** Steps down if the term is higher, and returns whether it was. */
  adopt(term: number): boolean {
    if (term <= this.term) return false;
    this.term = term;
    this.votedFor = null;
    this.save();
    this.become(new Follower(this));
    return true;
  }

  commit(index: number): void {
    if (index <= this.commitIndex) return;
    this.commitIndex = index;
    this.applier.wake();
  }

  save(snapshot?: string): void {
    const { index, term } = this.log.snapshot;
    const state = { term: this.term, votedFor: this.votedFor, base: { index, term }, entries: this.log.entries };
    this.persister.save(JSON.stringify(state), snapshot);
  }

  private load(): void {
    const text = this.persister.readRaftState();
    if (text === undefined) return;
    const saved = JSON.parse(text);
    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = new Log({ ...saved.base, data: this.persister.readSnapshot() ?? "" }, saved.entries);
    // It may have answered a leader just before the crash.
    this.loyalUntil = Date.now() + ELECTION_MIN_MS;
  }
}

/** A role lives within one term. Replies that reach a role after it was swapped out are dropped. */
abstract class Role {
  private electionTimer?: Timer;

  constructor(readonly node: Node) {}

  get active(): boolean {
    return this.node.role === this && !this.node.killed;
  }

  enter(): void {
    this.resetElectionTimer();
  }

  leave(): void {
    if (this.electionTimer !== undefined) clearTimeout(this.electionTimer);
  }

  resetElectionTimer(): void {
    if (this.electionTimer !== undefined) clearTimeout(this.electionTimer);
    const timeout = ELECTION_MIN_MS + Math.random() * (ELECTION_MAX_MS - ELECTION_MIN_MS);
    this.electionTimer = setTimeout(() => this.node.become(new Candidate(this.node)), timeout);
  }

  /** Returns an index that covers everything committed before this call, or undefined if this role can't tell. */
  async readIndex(): Promise<number | undefined> {
    return undefined;
  }
}

class Follower extends Role {
  private leaderId?: number | undefined;
  private incoming?: Snapshot | undefined;

  hearFrom(leaderId: number): void {
    this.leaderId = leaderId;
    this.node.loyalUntil = Date.now() + ELECTION_MIN_MS;
    this.resetElectionTimer();
  }

  append({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendArgs): AppendReply {
    const { log } = this.node;
    // The entries in the snapshot are committed, so they match.
    if (prevLogIndex >= log.snapshot.index && log.termAt(prevLogIndex) !== prevLogTerm) {
      return { term, success: false, conflictIndex: this.conflictIndex(prevLogIndex) };
    }
    if (log.merge(prevLogIndex, entries)) this.node.save();
    this.node.commit(Math.min(leaderCommit, prevLogIndex + entries.length));
    return { term, success: true };
  }

  receiveChunk(args: ChunkArgs): ChunkReply {
    const { term, lastIncludedIndex: index } = args;
    if (index <= this.node.commitIndex) return { term, installed: true, received: 0 };
    if (!this.incoming || this.incoming.index < index) this.incoming = { index, term: args.lastIncludedTerm, data: "" };
    const incoming = this.incoming;
    if (incoming.index !== index) return { term, installed: false, received: 0 };
    if (args.offset !== incoming.data.length) return { term, installed: false, received: incoming.data.length };
    incoming.data += args.data;
    if (args.done) this.install(incoming);
    return { term, installed: args.done, received: incoming.data.length };
  }

  override async readIndex(): Promise<number | undefined> {
    if (this.leaderId === undefined) return undefined;
    const reply = await this.node.peers[this.leaderId].call("Raft.readIndexFor", { followerId: this.node.me });
    return reply?.index;
  }

  /** Returns the end of a log that is too short, or else the first uncommitted entry of the conflicting term. */
  private conflictIndex(index: number): number {
    const { log, commitIndex } = this.node;
    if (index > log.lastIndex) return log.lastIndex + 1;
    while (index > commitIndex + 1 && log.termAt(index - 1) === log.termAt(index)) index--;
    return index;
  }

  private install(snapshot: Snapshot): void {
    this.incoming = undefined;
    this.node.log.compact(snapshot);
    this.node.save(snapshot.data);
    this.node.commit(snapshot.index);
    this.node.applier.restore();
  }
}

/** First asks whether it could win, and only then raises its term and asks for votes. */
class Candidate extends Role {
  private preVote = true;
  private readonly votes = new Set<number>();
  private retryTimer?: Timer;

  override enter(): void {
    this.beginRound();
  }

  override leave(): void {
    super.leave();
    if (this.retryTimer !== undefined) clearInterval(this.retryTimer);
  }

  private beginRound(): void {
    this.resetElectionTimer();
    this.retryTimer ??= setInterval(() => this.askAll(), VOTE_RETRY_MS);
    this.votes.clear();
    this.askAll();
    this.count(this.node.me);
  }

  private askAll(): void {
    for (const id of this.node.others) if (!this.votes.has(id)) void this.ask(id);
  }

  private async ask(id: number): Promise<void> {
    const { node, preVote } = this;
    const term = preVote ? node.term + 1 : node.term;
    const args = {
      term,
      candidateId: node.me,
      lastLogIndex: node.log.lastIndex,
      lastLogTerm: node.log.lastTerm,
      preVote,
    };
    const reply = await node.peers[id].call("Raft.requestVote", args);
    if (!reply || !this.active) return;
    if (node.adopt(reply.term)) return;
    if (reply.voteGranted && preVote === this.preVote) this.count(id);
  }

  private count(id: number): void {
    this.votes.add(id);
    if (this.votes.size < this.node.majority) return;
    if (this.preVote) this.standForElection();
    else this.node.become(new Leader(this.node));
  }

  private standForElection(): void {
    this.preVote = false;
    this.node.term++;
    this.node.votedFor = this.node.me;
    this.node.save();
    this.beginRound();
  }
}

/** Brings one follower up to date. Heartbeats refer to the last entry sent, so they reveal lost messages. */
class Replicator {
  matchIndex = 0;
  /** The send time of the newest request that the follower has replied to. */
  confirmedAt = -Infinity;
  lastReplyAt = Date.now();
  private nextIndex: number;
  /** The last index of each batch that isn't acknowledged yet. */
  private inFlight: number[] = [];
  private probing = true;
  /** Counts the times that nextIndex has backed up, so that one pipeline's rejections back it up only once. */
  private attempt = 0;
  private transfer?: { snapshot: Snapshot; offset: number } | undefined;

  constructor(
    private readonly leader: Leader,
    private readonly node: Node,
    readonly id: number,
  ) {
    this.nextIndex = node.log.lastIndex + 1;
  }

  heartbeat(): void {
    if (this.needsSnapshot()) void this.sendChunk();
    else void this.sendEntries([]);
  }

  /** Sends as much as the window allows. */
  pump(): void {
    if (this.needsSnapshot()) return void (this.transfer ?? this.sendChunk());
    while (this.nextIndex <= this.node.log.lastIndex && this.inFlight.length < (this.probing ? 1 : MAX_IN_FLIGHT)) {
      const batch = this.node.log.read(this.nextIndex, MAX_BATCH);
      void this.sendEntries(batch);
      this.nextIndex += batch.length;
      this.inFlight.push(this.nextIndex - 1);
    }
  }

  private needsSnapshot(): boolean {
    return this.nextIndex <= this.node.log.snapshot.index;
  }

  private async sendEntries(entries: Entry[]): Promise<void> {
    const { node, attempt } = this;
    const prevLogIndex = this.nextIndex - 1;
    const previous = { prevLogIndex, prevLogTerm: node.log.termAt(prevLogIndex)! };
    const args = { term: node.term, leaderId: node.me, ...previous, entries, leaderCommit: node.commitIndex };
    const reply = await this.exchange(node.peers[this.id].call("Raft.appendEntries", args));
    if (!reply || !this.leader.active) return;
    if (reply.success) this.acknowledge(prevLogIndex + entries.length);
    else if (attempt === this.attempt && prevLogIndex > this.matchIndex) this.stepBack(reply.conflictIndex!);
  }

  private async sendChunk(): Promise<void> {
    const { node } = this;
    const transfer = (this.transfer ??= { snapshot: node.log.snapshot, offset: 0 });
    const { snapshot, offset } = transfer;
    const end = offset + CHUNK_LENGTH;
    const chunk = { offset, data: snapshot.data.slice(offset, end), done: end >= snapshot.data.length };
    const args = {
      term: node.term,
      leaderId: node.me,
      lastIncludedIndex: snapshot.index,
      lastIncludedTerm: snapshot.term,
    };
    const reply = await this.exchange(node.peers[this.id].call("Raft.installSnapshot", { ...args, ...chunk }));
    if (!reply || !this.leader.active) return;
    if (reply.installed) return this.acknowledge(snapshot.index);
    if (transfer !== this.transfer || transfer.offset !== offset || reply.received === offset) return;
    transfer.offset = reply.received;
    void this.sendChunk();
  }

  /** Waits for a reply, and updates this server's term and lease from it. */
  private async exchange<R extends { term: number }>(call: Promise<R | undefined>): Promise<R | undefined> {
    const sentAt = Date.now();
    const reply = await call;
    if (!reply || !this.leader.active || this.node.adopt(reply.term)) return undefined;
    this.lastReplyAt = Date.now();
    this.confirmedAt = Math.max(this.confirmedAt, sentAt);
    this.leader.releaseReads();
    return reply;
  }

  private acknowledge(index: number): void {
    this.matchIndex = Math.max(this.matchIndex, index);
    this.nextIndex = Math.max(this.nextIndex, index + 1);
    this.inFlight = this.inFlight.filter((last) => last > index);
    if (this.inFlight.length === 0) this.probing = false;
    if (this.transfer && this.transfer.snapshot.index <= index) this.transfer = undefined;
    this.leader.advanceCommit();
    this.pump();
  }

  private stepBack(conflictIndex: number): void {
    this.attempt++;
    this.probing = true;
    this.inFlight = [];
    this.nextIndex = Math.max(this.matchIndex + 1, conflictIndex);
    this.pump();
  }
}

class Leader extends Role {
  private readonly replicators = this.node.others.map((id) => new Replicator(this, this.node, id));
  private reads: { askedAt: number; resolve: (confirmed: boolean) => void }[] = [];
  private heartbeatTimer?: Timer;
  private flushTimer?: Timer | undefined;

  override enter(): void {
    this.heartbeatTimer = setInterval(() => this.tick(), HEARTBEAT_MS);
    this.broadcast();
  }

  override leave(): void {
    if (this.heartbeatTimer !== undefined) clearInterval(this.heartbeatTimer);
    if (this.flushTimer !== undefined) clearTimeout(this.flushTimer);
    for (const read of this.reads.splice(0)) read.resolve(false);
  }

  /** Commands that arrive close together are sent in one batch. */
  propose(command: Json): number {
    this.node.log.entries.push({ term: this.node.term, command: structuredClone(command) });
    this.node.save();
    this.flushTimer ??= setTimeout(() => this.flush(), 0);
    return this.node.log.lastIndex;
  }

  advanceCommit(): void {
    const index = this.reachedByMajority(this.node.log.lastIndex, (r) => r.matchIndex);
    if (this.node.log.termAt(index) === this.node.term) this.node.commit(index);
  }

  override async readIndex(): Promise<number | undefined> {
    const index = this.node.commitIndex;
    // A leader's commit index may be outdated until it has committed an entry of its own term.
    if (this.node.log.termAt(index) !== this.node.term) return undefined;
    if (Date.now() < this.confirmedAt() + LEASE_MS) return index;
    return (await this.confirmLeadership()) ? index : undefined;
  }

  releaseReads(): void {
    const confirmedAt = this.confirmedAt();
    while (this.reads.length > 0 && this.reads[0].askedAt <= confirmedAt) this.reads.shift()!.resolve(true);
  }

  /** A follower with a waiting read shouldn't have to wait for the next heartbeat. */
  tellCommit(id: number): void {
    this.replicators.find((r) => r.id === id)?.heartbeat();
  }

  private confirmLeadership(): Promise<boolean> {
    if (this.reads.length === 0) this.broadcast();
    return new Promise((resolve) => this.reads.push({ askedAt: Date.now(), resolve }));
  }

  private confirmedAt(): number {
    return this.reachedByMajority(Date.now(), (r) => r.confirmedAt);
  }

  private reachedByMajority(own: number, valueOf: (replicator: Replicator) => number): number {
    return [own, ...this.replicators.map(valueOf)].sort((a, b) => b - a)[this.node.majority - 1];
  }

  /** A leader without a majority steps down. Otherwise, its remaining followers could block every election. */
  private tick(): void {
    const silence = Date.now() - this.reachedByMajority(Date.now(), (r) => r.lastReplyAt);
    if (silence > ELECTION_MAX_MS) this.resign();
    else this.broadcast();
  }

  private resign(): void {
    this.node.become(new Follower(this.node));
  }

  private broadcast(): void {
    for (const replicator of this.replicators) replicator.heartbeat();
  }

  private flush(): void {
    this.flushTimer = undefined;
    this.advanceCommit();
    for (const replicator of this.replicators) replicator.pump();
  }
}

/** One server. It checks terms, and delegates everything else to its current role. */
export class Raft {
  private readonly node: Node;

  constructor(peers: readonly Peer[], ownId: number, persister: Persister, applyCh: ApplyCh) {
    this.node = new Node(peers, ownId, persister, applyCh);
  }

  getState(): RaftState {
    return { term: this.node.term, isLeader: this.node.role instanceof Leader };
  }

  start(command: Json): StartResult {
    const { role, term } = this.node;
    if (!(role instanceof Leader) || !role.active) return { index: 0, term, isLeader: false };
    return { index: role.propose(command), term, isLeader: true };
  }

  snapshot(index: number, data: string): void {
    const { log, killed } = this.node;
    if (killed || index <= log.snapshot.index) return;
    log.compact({ index, term: log.termAt(index)!, data });
    this.node.save(data);
  }

  /** Returns the index that the service must apply before it may answer a read from its own state. */
  async readIndex(): Promise<number | undefined> {
    return this.node.killed ? undefined : this.node.role.readIndex();
  }

  kill(): void {
    this.node.killed = true;
    this.node.role.leave();
  }

  requestVote(args: VoteArgs): VoteReply {
    const voteGranted = !this.node.killed && !this.hasLeader() && this.decideVote(args);
    return { term: this.node.term, voteGranted };
  }

  appendEntries(args: AppendArgs): AppendReply {
    return (
      this.follow(args)?.append(args) ?? { term: this.node.term, success: false, conflictIndex: args.prevLogIndex + 1 }
    );
  }

  installSnapshot(args: ChunkArgs): ChunkReply {
    return this.follow(args)?.receiveChunk(args) ?? { term: this.node.term, installed: false, received: args.offset };
  }

  async readIndexFor({ followerId }: { followerId: number }): Promise<{ index?: number | undefined }> {
    const { role } = this.node;
    if (!(role instanceof Leader) || !role.active) return {};
    const index = await role.readIndex();
    if (index !== undefined && role.active) role.tellCommit(followerId);
    return { index };
  }

  private hasLeader(): boolean {
    return this.node.role instanceof Leader || Date.now() < this.node.loyalUntil;
  }

  private decideVote(args: VoteArgs): boolean {
    const { node } = this;
    if (args.preVote) return args.term > node.term && this.isUpToDate(args);
    node.adopt(args.term);
    const isFree = node.votedFor === null || node.votedFor === args.candidateId;
    if (args.term < node.term || !isFree || !this.isUpToDate(args)) return false;
    node.votedFor = args.candidateId;
    node.save();
    node.role.resetElectionTimer();
    return true;
  }

  private isUpToDate({ lastLogIndex, lastLogTerm }: VoteArgs): boolean {
    const { lastIndex, lastTerm } = this.node.log;
    return lastLogTerm > lastTerm || (lastLogTerm === lastTerm && lastLogIndex >= lastIndex);
  }

  /** Makes this server a follower of the sender, unless the sender is out of date. */
  private follow({ term, leaderId }: FromLeader): Follower | undefined {
    const { node } = this;
    if (node.killed || term < node.term) return undefined;
    node.adopt(term);
    const follower = node.role instanceof Follower ? node.role : node.become(new Follower(node));
    follower.hearFrom(leaderId);
    return follower;
  }
}
