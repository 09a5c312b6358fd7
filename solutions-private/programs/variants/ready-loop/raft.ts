/**
 * A Raft in the style of etcd and raft-rs. Time passes in ticks. Changes happen in memory first. A loop writes them to a slow
 * disk, and replies wait for the write. A leader sends entries while it is still writing them.
 */
import { sleep, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

const TICK_MS = 25;
const DISK_MS = 3;
const HEARTBEAT_TICKS = 3;
const ELECTION_TICKS = 16;
const QUORUM_TICKS = 40;
/** The maximum number of appends in flight to one peer, and of entries in each. */
const WINDOW = 8;
const BATCH = 64;
/** The approximate number of chunks per snapshot. */
const CHUNKS = 3;

type Role = "follower" | "preCandidate" | "candidate" | "leader";
type Position = { index: number; term: number };
type Entry = Position & { command: Json };
type Image = { term: number; vote: number | null; commit: number; base: Position; entries: Entry[] };
type Transfer = { base: Position; data: string; offset: number };
type Read = { round: number; index: number; resolve: (index: number | undefined) => void };

type Header = { term: number; from: number };
type VoteArgs = Header & { pre: boolean; last: Position };
type HeartbeatArgs = Header & { commit: number };
type AppendArgs = Header & { prev: Position; entries: Entry[]; commit: number };
type ChunkArgs = Header & { base: Position; offset: number; data: string; done: boolean };
/** `match` acknowledges entries, `hint` rejects an append, and `offset` requests a chunk. */
type Body = { granted?: boolean; match?: number; hint?: Position; offset?: number };
type Reply = Body & { term: number };

/** The log in memory: a snapshot up to `base`, then entries. Those after `stable` aren't on disk yet. */
class Log {
  base: Position;
  entries: Entry[];
  stable: number;
  committed: number;

  constructor(
    image: Image,
    public snapshot: string,
  ) {
    this.base = image.base;
    this.entries = [...image.entries];
    this.stable = this.last.index;
    this.committed = image.commit;
  }

  get last(): Position {
    const { index, term } = this.entries.at(-1) ?? this.base;
    return { index, term };
  }

  at(index: number): Entry | undefined {
    return this.entries[index - this.base.index - 1];
  }

  termAt(index: number): number | undefined {
    return index === this.base.index ? this.base.term : this.at(index)?.term;
  }

  has({ index, term }: Position): boolean {
    return this.termAt(index) === term;
  }

  after(index: number, limit = Infinity): Entry[] {
    const start = index - this.base.index;
    return this.entries.slice(start, start + limit);
  }

  isAheadOf(other: Position): boolean {
    const { index, term } = this.last;
    return term > other.term || (term === other.term && index > other.index);
  }

  /** Returns the last position at which this log may match a log that contains `other`. */
  bestGuess(other: Position): Position {
    let index = Math.min(other.index, this.last.index);
    while ((this.termAt(index) ?? 0) > other.term) index--;
    return { index, term: this.termAt(index) ?? 0 };
  }

  /** Appends new entries, and truncates the log only at a conflict. */
  merge(entries: Entry[]): void {
    const fresh = entries.filter((entry) => !this.has(entry));
    if (fresh.length === 0) return;
    const keep = fresh[0].index - 1;
    this.entries.splice(keep - this.base.index, Infinity, ...fresh);
    this.stable = Math.min(this.stable, keep);
  }

  commitTo(index: number): void {
    if (index > this.last.index) throw new Error(`commit index ${index} is beyond the log`);
    this.committed = Math.max(this.committed, index);
  }

  /** Records a finished write. The log may have been truncated in the meantime. */
  stableTo(written: Position): void {
    if (this.has(written)) this.stable = written.index;
  }

  compact(index: number, snapshot: string): void {
    const base = { index, term: this.termAt(index)! };
    this.entries = this.after(index);
    this.base = base;
    this.snapshot = snapshot;
  }

  restore(base: Position, snapshot: string): void {
    this.entries = [];
    this.base = base;
    this.snapshot = snapshot;
    this.stable = this.committed = base.index;
  }
}

/** The leader's state for one follower. */
class Progress {
  state: "probe" | "replicate" | "snapshot" = "probe";
  match = 0;
  /** The last index of each append in flight. */
  inflight: number[] = [];
  transfer: Transfer | undefined;
  active = false;
  /** The latest heartbeat round that the follower has replied to. */
  round = 0;
  sentAt = 0;

  constructor(
    readonly id: number,
    public next: number,
  ) {}

  get paused(): boolean {
    return this.state === "snapshot" || this.inflight.length >= (this.state === "probe" ? 1 : WINDOW);
  }

  become(state: Progress["state"], next: number): void {
    this.state = state;
    this.next = next;
    this.inflight = [];
    this.transfer = undefined;
  }
}

export class Raft {
  private term: number;
  private vote: number | null;
  private readonly log: Log;
  private applied: number;
  private role: Role = "follower";
  private leader: number | null = null;
  private ballots = new Map<number, boolean>();
  private progress: Progress[] = [];
  private incoming: { id: string; data: string } | undefined;
  private reads: Read[] = [];
  private round = 0;
  private ticks = 0;
  private elapsed = 0;
  private timeout = 0;
  private disk: Image = { term: 0, vote: null, commit: 0, base: { index: 0, term: 0 }, entries: [] };
  private writing = false;
  private readonly waiting: (() => void)[] = [];
  private killed = false;
  private readonly ticker = setInterval(() => this.tick(), TICK_MS);

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    const saved = persister.readRaftState();
    if (saved !== undefined) this.disk = JSON.parse(saved) as Image;
    this.term = this.disk.term;
    this.vote = this.disk.vote;
    this.log = new Log(this.disk, persister.readSnapshot() ?? "");
    this.applied = this.log.base.index;
    this.become("follower");
  }

  getState(): RaftState {
    return { term: this.term, isLeader: this.role === "leader" };
  }

  start(command: Json): StartResult {
    const index = this.log.last.index + 1;
    if (this.role === "leader") {
      this.log.entries.push({ index, term: this.term, command: structuredClone(command) });
      for (const peer of this.progress) this.replicate(peer);
      void this.synced();
    }
    return { index, ...this.getState() };
  }

  snapshot(index: number, snapshot: string): void {
    if (index <= this.log.base.index) return;
    this.log.compact(index, snapshot);
    void this.synced();
  }

  kill(): void {
    this.killed = true;
    clearInterval(this.ticker);
    this.become("follower");
  }

  // The ready loop

  private hasReady(): boolean {
    const { disk, log } = this;
    return disk.term !== this.term || disk.vote !== this.vote || disk.base !== log.base || log.stable < log.last.index;
  }

  /** Resolves when all changes so far are on disk. */
  private synced(): Promise<void> {
    return new Promise((resolve) => {
      this.waiting.push(resolve);
      if (!this.writing) void this.readyLoop();
    });
  }

  private async readyLoop(): Promise<void> {
    this.writing = true;
    while (this.waiting.length > 0) {
      const batch = this.waiting.splice(0);
      if (this.hasReady()) await this.write();
      if (this.killed) return;
      this.advance();
      for (const resolve of batch) resolve();
    }
    this.writing = false;
  }

  /** Keeps the stable entries on disk, and appends the unstable ones. */
  private async write(): Promise<void> {
    const { base, last, stable, committed, snapshot } = this.log;
    const kept = this.disk.entries.filter(({ index }) => index > base.index && index <= stable);
    const entries = [...kept, ...this.log.after(stable)];
    const image = { term: this.term, vote: this.vote, commit: committed, base, entries };
    await sleep(DISK_MS);
    if (this.killed) return;
    this.persister.save(JSON.stringify(image), base === this.disk.base ? undefined : snapshot);
    this.disk = image;
    this.log.stableTo(last);
  }

  /** Applies the entries that are both committed and on disk. */
  private advance(): void {
    if (this.role === "leader") this.maybeCommit();
    const { base, snapshot } = this.log;
    if (this.applied < base.index) {
      if (this.disk.base !== base) return;
      this.applied = base.index;
      this.applyCh.send({ snapshot, snapshotIndex: base.index, snapshotTerm: base.term });
    }
    while (this.applied < Math.min(this.log.committed, this.log.stable)) {
      const { index, command } = this.log.at(++this.applied)!;
      this.applyCh.send({ index, command: structuredClone(command) });
    }
  }

  // Messages

  private get header(): Header {
    return { term: this.term, from: this.me };
  }

  /** Delays a reply until the disk has caught up. If the term changes in the meantime, the body is dropped. */
  private async respond(body: Body): Promise<Reply> {
    const term = this.term;
    await this.synced();
    return term === this.term ? { ...body, term } : this.respond({});
  }

  /** Sends a request. Its reply counts only in the term in which it was sent. */
  private send(to: number, method: string, args: Header, onReply: (reply: Reply) => void): void {
    const term = this.term;
    void this.peers[to].call<Reply>(method, args).then((reply) => {
      if (reply === undefined || this.killed) return;
      if (reply.term > this.term) this.adopt(reply.term);
      else if (term === this.term) onReply(reply);
    });
  }

  private sendAsLeader(peer: Progress, method: string, args: Header, onReply: (reply: Reply) => void): void {
    this.send(peer.id, method, args, (reply) => {
      if (this.role !== "leader") return;
      peer.active = true;
      onReply(reply);
    });
  }

  // Roles and elections

  private get quorum(): number {
    return Math.floor(this.peers.length / 2) + 1;
  }

  private get others(): number[] {
    return [...this.peers.keys()].filter((id) => id !== this.me);
  }

  private tick(): void {
    this.ticks++;
    this.elapsed++;
    if (this.role === "leader" && this.elapsed >= QUORUM_TICKS) this.checkQuorum();
    if (this.role !== "leader" && this.elapsed >= this.timeout) return this.preCampaign();
    if (this.elapsed % HEARTBEAT_TICKS !== 0) return;
    if (this.role === "leader") this.broadcastHeartbeat();
    else if (this.role !== "follower") void this.canvass();
  }

  private become(role: Role): void {
    this.role = role;
    this.leader = null;
    this.ballots = new Map();
    this.elapsed = 0;
    this.timeout = ELECTION_TICKS + Math.floor(Math.random() * ELECTION_TICKS);
    for (const read of this.reads.splice(0)) read.resolve(undefined);
  }

  private adopt(term: number): void {
    this.term = term;
    this.vote = null;
    this.become("follower");
    void this.synced();
  }

  private checkQuorum(): void {
    const active = this.progress.filter((peer) => peer.active).length + 1;
    for (const peer of this.progress) peer.active = false;
    this.elapsed = 0;
    if (active < this.quorum) this.become("follower");
  }

  private preCampaign(): void {
    this.become("preCandidate");
    void this.canvass();
  }

  private campaign(): void {
    this.become("candidate");
    this.term++;
    this.vote = this.me;
    void this.canvass();
  }

  /** Once this server's own vote is on disk, asks all peers that haven't answered yet. */
  private async canvass(): Promise<void> {
    const { role, ballots } = this;
    await this.synced();
    if (ballots !== this.ballots) return;
    const pre = role === "preCandidate";
    const args: VoteArgs = { term: this.term + (pre ? 1 : 0), from: this.me, pre, last: this.log.last };
    for (const id of this.others.filter((other) => !ballots.has(other))) {
      this.send(id, "Raft.requestVote", args, (reply) => {
        if (this.role === role) this.tally(id, reply.granted === true);
      });
    }
    if (!ballots.has(this.me)) this.tally(this.me, true);
  }

  private tally(id: number, granted: boolean): void {
    this.ballots.set(id, granted);
    if ([...this.ballots.values()].filter(Boolean).length < this.quorum) return;
    if (this.role === "preCandidate") this.campaign();
    else this.lead();
  }

  requestVote(args: VoteArgs): Promise<Reply> {
    const upToDate = !this.log.isAheadOf(args.last);
    if (args.pre) return this.respond({ granted: args.term > this.term && upToDate && !this.hasLeader() });
    if (args.term > this.term) this.adopt(args.term);
    const granted = args.term === this.term && upToDate && (this.vote ?? args.from) === args.from;
    if (granted) {
      this.vote = args.from;
      this.become("follower");
    }
    return this.respond({ granted });
  }

  private hasLeader(): boolean {
    return this.role === "leader" || (this.leader !== null && this.elapsed < ELECTION_TICKS);
  }

  // The follower

  /** Follows the sender, unless its term is stale. */
  private follow({ term, from }: Header): boolean {
    if (term < this.term) return false;
    if (term > this.term) this.adopt(term);
    if (this.role !== "follower") this.become("follower");
    this.leader = from;
    this.elapsed = 0;
    return true;
  }

  heartbeat(args: HeartbeatArgs): Promise<Reply> {
    if (this.follow(args)) this.log.commitTo(args.commit);
    return this.respond({});
  }

  append(args: AppendArgs): Promise<Reply> {
    return this.respond(this.follow(args) ? this.takeEntries(args) : {});
  }

  chunk(args: ChunkArgs): Promise<Reply> {
    return this.respond(this.follow(args) ? this.takeChunk(args) : {});
  }

  private takeEntries({ prev, entries, commit }: AppendArgs): Body {
    if (prev.index < this.log.base.index) return { match: this.log.committed };
    if (!this.log.has(prev)) return { hint: this.log.bestGuess(prev) };
    const match = prev.index + entries.length;
    this.log.merge(entries);
    this.log.commitTo(Math.min(commit, match));
    return { match };
  }

  private takeChunk({ term, base, offset, data, done }: ChunkArgs): Body {
    if (this.log.has(base)) this.log.commitTo(base.index);
    if (base.index <= this.log.committed) return { match: this.log.committed };
    const id = `${term}/${base.index}`;
    if (this.incoming?.id !== id && offset === 0) this.incoming = { id, data: "" };
    if (this.incoming?.id !== id) return { offset: 0 };
    if (offset !== this.incoming.data.length) return { offset: this.incoming.data.length };
    this.incoming.data += data;
    if (!done) return { offset: offset + data.length };
    this.log.restore(base, this.incoming.data);
    this.incoming = undefined;
    return { match: base.index };
  }

  // The leader

  private lead(): void {
    this.become("leader");
    this.progress = this.others.map((id) => new Progress(id, this.log.last.index + 1));
    for (const peer of this.progress) this.sendAppend(peer);
  }

  /** A heartbeat has no consistency check, so it commits only entries that the peer is known to have. */
  private broadcastHeartbeat(): void {
    const round = ++this.round;
    for (const peer of this.progress) {
      const args = { ...this.header, commit: Math.min(peer.match, this.log.committed) };
      this.sendAsLeader(peer, "Raft.heartbeat", args, () => {
        peer.round = Math.max(peer.round, round);
        this.releaseReads();
        if (this.ticks - peer.sentAt >= 2) this.nudge(peer);
      });
    }
  }

  /** The peer is alive, so its unanswered messages may have been lost. */
  private nudge(peer: Progress): void {
    if (peer.transfer !== undefined) return this.sendChunk(peer, peer.transfer);
    if (peer.paused) peer.inflight.shift();
    if (peer.match < this.log.last.index) this.sendAppend(peer);
  }

  private replicate(peer: Progress): void {
    while (!peer.paused && peer.next <= this.log.last.index) this.sendAppend(peer);
  }

  private sendAppend(peer: Progress): void {
    if (peer.next <= this.log.base.index) return this.sendSnapshot(peer);
    const prev = { index: peer.next - 1, term: this.log.termAt(peer.next - 1)! };
    const entries = this.log.after(prev.index, BATCH);
    peer.inflight.push(prev.index + entries.length);
    peer.sentAt = this.ticks;
    if (peer.state === "replicate") peer.next += entries.length;
    const args = { ...this.header, prev, entries, commit: this.log.committed };
    this.sendAsLeader(peer, "Raft.append", args, ({ match, hint }) => {
      if (match !== undefined) this.onAccepted(peer, match);
      else if (hint !== undefined) this.onRefused(peer, prev.index, hint);
    });
  }

  private onAccepted(peer: Progress, match: number): void {
    if (match < peer.match) return;
    peer.match = match;
    peer.next = Math.max(peer.next, match + 1);
    peer.inflight = peer.inflight.filter((index) => index > match);
    if (peer.state !== "replicate" && match >= (peer.transfer?.base.index ?? 0)) peer.become("replicate", match + 1);
    this.advance();
    this.replicate(peer);
  }

  private onRefused(peer: Progress, refused: number, hint: Position): void {
    if (peer.state === "snapshot" || refused <= peer.match) return;
    if (peer.state === "probe" && refused !== peer.next - 1) return;
    peer.become("probe", Math.max(peer.match, this.log.bestGuess(hint).index) + 1);
    this.sendAppend(peer);
  }

  private sendSnapshot(peer: Progress): void {
    peer.become("snapshot", peer.next);
    peer.transfer = { base: this.log.base, data: this.log.snapshot, offset: 0 };
    this.sendChunk(peer, peer.transfer);
  }

  private sendChunk(peer: Progress, transfer: Transfer): void {
    const { base, data, offset } = transfer;
    const end = offset + Math.ceil(data.length / CHUNKS);
    const args = { ...this.header, base, offset, data: data.slice(offset, end), done: end >= data.length };
    peer.sentAt = this.ticks;
    this.sendAsLeader(peer, "Raft.chunk", args, (reply) => {
      if (reply.match !== undefined) return this.onAccepted(peer, reply.match);
      if (reply.offset === undefined || peer.transfer !== transfer || transfer.offset !== offset) return;
      if (reply.offset === offset) return;
      transfer.offset = reply.offset;
      this.sendChunk(peer, transfer);
    });
  }

  /** Returns the highest value that a majority has reached. */
  private reached(own: number, field: "match" | "round"): number {
    return [own, ...this.progress.map((peer) => peer[field])].sort((a, b) => b - a)[this.quorum - 1];
  }

  private maybeCommit(): void {
    const index = this.reached(this.log.stable, "match");
    if (this.log.termAt(index) === this.term) this.log.commitTo(index);
  }

  // Reads

  /** A leader knows the commit index only after it has committed an entry of its own term. */
  canRead(): boolean {
    return this.role === "leader" && this.log.termAt(this.log.committed) === this.term;
  }

  /** Resolves to the index that a read must wait for, once a majority has confirmed this leader. */
  readIndex(): Promise<number | undefined> {
    if (!this.canRead()) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      this.broadcastHeartbeat();
      this.reads.push({ round: this.round, index: this.log.committed, resolve });
      this.releaseReads();
    });
  }

  private releaseReads(): void {
    const confirmed = this.reached(this.round, "round");
    for (const read of this.reads) if (read.round <= confirmed) read.resolve(read.index);
    this.reads = this.reads.filter((read) => read.round > confirmed);
  }
}
