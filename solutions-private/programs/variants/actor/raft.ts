/** Raft as an actor: one loop drains a mailbox, an engine decides, and a slow disk processes a queue of writes. */
import { sleep, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

const ELECTION_MS = 150;
const HEARTBEAT_MS = 50;
const QUORUM_CHECK_MS = 600;
/** A leader batches updates for this long, and then sends one message to each follower. */
const LINGER_MS = 2;
const DISK_MS = 2;
const MAX_IN_FLIGHT = 8;
const MAX_BATCH = 200;
const CHUNK_LENGTH = 256;

type Entry = { term: number; command: Json };
type Snapshot = { index: number; term: number; data: string };

type VoteArgs = { term: number; candidateId: number; lastLogIndex: number; lastLogTerm: number; preVote: boolean };
type VoteReply = { term: number; voteGranted: boolean };
type FromLeader = { term: number; leaderId: number };
type AppendArgs = FromLeader & { prevLogIndex: number; prevLogTerm: number; entries: Entry[]; leaderCommit: number };
/** `index` is the last index that matches or, in a rejection, the last index that may match. */
type AppendReply = { term: number; success: boolean; index: number };
type ChunkArgs = FromLeader & {
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  offset: number;
  data: string;
  done: boolean;
};
/** `offset` is where the follower expects the next chunk to start. */
type ChunkReply = { term: number; installed: boolean; offset: number };

/** The entries after a snapshot. The engine has one log, and the disk has another that lags behind it. */
class Log {
  constructor(
    public baseIndex: number,
    public baseTerm: number,
    public entries: Entry[],
  ) {}

  get lastIndex(): number {
    return this.baseIndex + this.entries.length;
  }

  get lastTerm(): number {
    return this.entries.at(-1)?.term ?? this.baseTerm;
  }

  termAt(index: number): number | undefined {
    return index === this.baseIndex ? this.baseTerm : this.entries[index - this.baseIndex - 1]?.term;
  }

  /** Returns up to `count` entries that follow `index`. */
  after(index: number, count: number): Entry[] {
    return this.entries.slice(index - this.baseIndex, index - this.baseIndex + count);
  }

  truncateAfter(index: number): void {
    this.entries.length = index - this.baseIndex;
  }

  /** Makes the log start after a snapshot. Later entries stay if they match it. */
  rebase({ index, term }: Snapshot): void {
    this.entries = this.termAt(index) === term ? this.entries.slice(index - this.baseIndex) : [];
    this.baseIndex = index;
    this.baseTerm = term;
  }
}

type Image = { term: number; votedFor: number | null; log: Log };
type Write =
  | { kind: "vote"; term: number; votedFor: number | null }
  | { kind: "append"; entries: Entry[] }
  | { kind: "truncate"; after: number }
  | { kind: "snapshot"; snapshot: Snapshot };
/** The number of finished writes, and the state on disk after them. */
type Written = { count: number; term: number; lastIndex: number; lastTerm: number };

function readImage(persister: Persister): Image {
  const text = persister.readRaftState();
  if (text === undefined) return { term: 0, votedFor: null, log: new Log(0, 0, []) };
  const { term, votedFor, log } = JSON.parse(text) as Image;
  return { term, votedFor, log: new Log(log.baseIndex, log.baseTerm, log.entries) };
}

/** Performs writes in order. Writes that queue up during one save share the next one. */
class Disk {
  submitted = 0;
  stopped = false;
  private readonly image: Image;
  private readonly queue: Write[] = [];

  constructor(
    private readonly persister: Persister,
    private readonly report: (written: Written) => void,
  ) {
    this.image = readImage(persister);
  }

  submit(write: Write): void {
    this.submitted++;
    if (this.queue.push(write) === 1) void this.emptyQueue();
  }

  private async emptyQueue(): Promise<void> {
    while (this.queue.length > 0) {
      const count = this.submitted;
      const size = this.queue.length;
      await sleep(DISK_MS + Math.random() * DISK_MS);
      if (this.stopped) return;
      this.save(this.queue.splice(0, size));
      const { term, log } = this.image;
      this.report({ count, term, lastIndex: log.lastIndex, lastTerm: log.lastTerm });
    }
  }

  private save(writes: Write[]): void {
    for (const write of writes) this.change(write);
    const data = writes.flatMap((write) => (write.kind === "snapshot" ? [write.snapshot.data] : [])).at(-1);
    this.persister.save(JSON.stringify(this.image), data);
  }

  private change(write: Write): void {
    if (write.kind === "vote") Object.assign(this.image, { term: write.term, votedFor: write.votedFor });
    else if (write.kind === "append") this.image.log.entries.push(...write.entries);
    else if (write.kind === "truncate") this.image.log.truncateAfter(write.after);
    else this.image.log.rebase(write.snapshot);
  }
}

/** The leader's state for one follower. */
class Progress {
  /** While probing, the leader searches for the last matching entry, and sends no entries. */
  probing = true;
  match = 0;
  /** The last index of each batch that the follower has not confirmed yet. */
  inFlight: number[] = [];
  transfer?: { snapshot: Snapshot; offset: number } | undefined;
  /** Whether the next flush must send this follower a message, even if there are no entries for it. */
  due = true;
  heard = false;
  /** The latest read round that the follower has replied to. */
  round = 0;

  constructor(
    readonly id: number,
    public next: number,
  ) {}

  get hasRoom(): boolean {
    return !this.probing && this.inFlight.length < MAX_IN_FLIGHT;
  }

  confirm(index: number): void {
    this.match = Math.max(this.match, index);
    this.inFlight = this.inFlight.filter((last) => last > index);
    if (this.transfer && index >= this.transfer.snapshot.index) this.transfer = undefined;
    if (index >= this.next - 1) this.probing = false;
    this.next = Math.max(this.next, index + 1);
  }

  /** Backs up after a rejection, unless the rejection is stale. */
  backUp(refused: number, hint: number): void {
    if (refused <= this.match || (this.probing && refused !== this.next - 1)) return;
    this.next = Math.max(this.match, hint) + 1;
    this.inFlight = [];
    this.probing = true;
    this.due = true;
  }
}

type Read = { round: number; answer: (index: number | undefined) => void };

/** One server. Its public methods post to the mailbox, and the private ones are the engine. */
export class Raft {
  private readonly mailbox: (() => void)[] = [];
  private wake = () => {};
  private killed = false;
  private readonly timers = new Map<string, ReturnType<typeof setTimeout>>();

  private term: number;
  private votedFor: number | null;
  private readonly log: Log;
  private snapshotData: string;
  private commitIndex: number;
  private role: "follower" | "precandidate" | "candidate" | "leader" = "follower";
  private leaderId?: number | undefined;
  private votes = new Set<number>();
  private incoming?: { id: string; data: string } | undefined;

  private readonly disk: Disk;
  private writesDone = 0;
  private storedTerm: number;
  /** The index up to which the disk's log matches the engine's. */
  private storedIndex: number;
  private readonly held: { count: number; action: () => void }[] = [];

  private followers: Progress[] = [];
  private round = 0;
  private reads: Read[] = [];

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    const image = readImage(persister);
    this.term = this.storedTerm = image.term;
    this.votedFor = image.votedFor;
    this.log = image.log;
    this.storedIndex = image.log.lastIndex;
    this.commitIndex = image.log.baseIndex;
    this.snapshotData = persister.readSnapshot() ?? "";
    this.disk = new Disk(persister, (written) => this.post(() => this.onWritten(written)));
    this.resetElectionTimer();
    void this.emptyMailbox();
  }

  getState(): RaftState {
    return { term: this.term, isLeader: this.role === "leader" };
  }

  /** Must return immediately, so it bypasses the mailbox. It runs between two messages, never during one. */
  start(command: Json): StartResult {
    if (this.killed || this.role !== "leader") return { index: 0, term: this.term, isLeader: false };
    this.append([{ term: this.term, command: structuredClone(command) }]);
    this.flushSoon();
    return { index: this.log.lastIndex, term: this.term, isLeader: true };
  }

  snapshot(index: number, data: string): void {
    this.post(() => {
      if (index > this.log.baseIndex) this.adoptSnapshot({ index, term: this.log.termAt(index)!, data });
    });
  }

  /** Resolves to the index that a read must wait for, or to `undefined` if this server doesn't lead. */
  readIndex(): Promise<number | undefined> {
    return new Promise((answer) => this.post(() => this.onRead(answer)));
  }

  kill(): void {
    this.killed = this.disk.stopped = true;
  }

  requestVote(args: VoteArgs): Promise<VoteReply> {
    return new Promise((reply) => this.post(() => this.onRequestVote(args, reply)));
  }

  appendEntries(args: AppendArgs): Promise<AppendReply> {
    return new Promise((reply) => this.post(() => this.onAppend(args, reply)));
  }

  installSnapshot(args: ChunkArgs): Promise<ChunkReply> {
    return new Promise((reply) => this.post(() => this.replyWhenStored(reply, this.onChunk(args))));
  }

  // The mailbox

  private post(message: () => void): void {
    if (this.killed) return;
    this.mailbox.push(message);
    this.wake();
  }

  private async emptyMailbox(): Promise<void> {
    while (!this.killed) {
      const [message] = this.mailbox.splice(0, 1);
      if (message) message();
      else await new Promise<void>((resolve) => (this.wake = resolve));
    }
  }

  /** Schedules a message, replacing any that was scheduled under the same name. */
  private setTimer(name: string, ms: number, message: () => void): void {
    const earlier = this.timers.get(name);
    if (earlier !== undefined) clearTimeout(earlier);
    const fire = () => {
      if (this.timers.get(name) !== timer) return;
      this.timers.delete(name);
      message();
    };
    const timer = setTimeout(() => this.post(fire), ms);
    this.timers.set(name, timer);
  }

  private send<Reply>(peer: number, method: string, args: object, onReply: (reply: Reply) => void): void {
    void this.peers[peer].call<Reply>(method, args).then((reply) => {
      if (reply !== undefined) this.post(() => onReply(reply));
    });
  }

  // Writes

  private saveVote(): void {
    this.disk.submit({ kind: "vote", term: this.term, votedFor: this.votedFor });
  }

  private append(entries: Entry[]): void {
    this.log.entries.push(...entries);
    this.disk.submit({ kind: "append", entries });
  }

  private truncateAfter(index: number): void {
    this.log.truncateAfter(index);
    this.storedIndex = Math.min(this.storedIndex, index);
    this.disk.submit({ kind: "truncate", after: index });
  }

  private adoptSnapshot(snapshot: Snapshot): void {
    this.log.rebase(snapshot);
    this.snapshotData = snapshot.data;
    this.disk.submit({ kind: "snapshot", snapshot });
  }

  /** Delays an action until all writes so far are on disk. */
  private whenStored(action: () => void): void {
    if (this.writesDone === this.disk.submitted) action();
    else this.held.push({ count: this.disk.submitted, action });
  }

  private replyWhenStored<Reply>(reply: (answer: Reply) => void, answer: Reply): void {
    this.whenStored(() => reply(answer));
  }

  private onWritten({ count, term, lastIndex, lastTerm }: Written): void {
    this.writesDone = count;
    this.storedTerm = term;
    if (this.log.termAt(lastIndex) === lastTerm) this.storedIndex = lastIndex;
    while (this.held.length > 0 && this.held[0].count <= count) this.held.shift()!.action();
    if (this.role === "leader") this.advanceCommit();
  }

  // Elections

  private get majority(): number {
    return Math.floor(this.peers.length / 2) + 1;
  }

  private get others(): number[] {
    return [...this.peers.keys()].filter((id) => id !== this.me);
  }

  private resetElectionTimer(): void {
    this.setTimer("role", ELECTION_MS * (1 + Math.random()), () => this.startPreVote());
  }

  private observeTerm(term: number): void {
    if (term <= this.term) return;
    this.term = term;
    this.votedFor = null;
    this.saveVote();
    this.becomeFollower();
  }

  private becomeFollower(): void {
    if (this.role === "leader") this.resetElectionTimer();
    this.role = "follower";
    this.leaderId = undefined;
    this.followers = [];
    for (const read of this.reads.splice(0)) read.answer(undefined);
  }

  private startPreVote(): void {
    this.role = "precandidate";
    this.leaderId = undefined;
    this.resetElectionTimer();
    this.canvass(this.term + 1, true);
  }

  private startElection(): void {
    const term = ++this.term;
    this.role = "candidate";
    this.votedFor = this.me;
    this.saveVote();
    this.resetElectionTimer();
    this.votes = new Set();
    this.whenStored(() => {
      if (this.role === "candidate" && this.term === term) this.canvass(term, false);
    });
  }

  private canvass(term: number, preVote: boolean): void {
    const { lastIndex: lastLogIndex, lastTerm: lastLogTerm } = this.log;
    const args: VoteArgs = { term, candidateId: this.me, lastLogIndex, lastLogTerm, preVote };
    for (const id of this.others)
      this.send<VoteReply>(id, "Raft.requestVote", args, (reply) => this.onVote(id, args, reply));
    this.votes = new Set();
    this.countVote(this.me);
  }

  private onVote(voter: number, args: VoteArgs, reply: VoteReply): void {
    this.observeTerm(reply.term);
    if (reply.voteGranted && this.isRunning(args)) this.countVote(voter);
  }

  /** Whether a request belongs to this server's current election or pre-vote. */
  private isRunning({ term, preVote }: VoteArgs): boolean {
    if (this.role === "precandidate") return preVote && term === this.term + 1;
    return this.role === "candidate" && !preVote && term === this.term;
  }

  private countVote(voter: number): void {
    if (this.votes.add(voter).size < this.majority) return;
    if (this.role === "precandidate") this.startElection();
    else this.becomeLeader();
  }

  private onRequestVote(args: VoteArgs, reply: (answer: VoteReply) => void): void {
    const voteGranted = args.preVote ? this.wouldVote(args) : this.vote(args);
    this.replyWhenStored(reply, { term: this.term, voteGranted });
  }

  private wouldVote(args: VoteArgs): boolean {
    return args.term > this.term && this.leaderId === undefined && this.isUpToDate(args);
  }

  private vote(args: VoteArgs): boolean {
    this.observeTerm(args.term);
    const free = this.votedFor === null || this.votedFor === args.candidateId;
    if (args.term < this.term || !free || !this.isUpToDate(args)) return false;
    this.votedFor = args.candidateId;
    this.saveVote();
    this.becomeFollower();
    this.resetElectionTimer();
    return true;
  }

  private isUpToDate({ lastLogIndex, lastLogTerm }: VoteArgs): boolean {
    const ownTerm = this.log.lastTerm;
    return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= this.log.lastIndex);
  }

  // Following

  /** Accepts the sender as the leader, unless its term is stale. */
  private follow({ term, leaderId }: FromLeader): boolean {
    if (term < this.term) return false;
    this.observeTerm(term);
    this.becomeFollower();
    this.leaderId = leaderId;
    this.resetElectionTimer();
    return true;
  }

  private onAppend(args: AppendArgs, reply: (answer: AppendReply) => void): void {
    if (!this.follow(args) || !this.hasPrevious(args)) {
      return this.replyWhenStored(reply, { term: this.term, success: false, index: this.hint(args.prevLogIndex) });
    }
    const matched = args.prevLogIndex + args.entries.length;
    this.merge(args);
    this.commitTo(Math.min(args.leaderCommit, matched));
    const answer = { term: this.term, success: true, index: matched };
    // A reply that acknowledges only saved state doesn't have to wait for other writes.
    if (this.storedTerm === this.term && matched <= this.storedIndex) reply(answer);
    else this.replyWhenStored(reply, answer);
  }

  private hasPrevious({ prevLogIndex, prevLogTerm }: AppendArgs): boolean {
    return prevLogIndex < this.log.baseIndex || this.log.termAt(prevLogIndex) === prevLogTerm;
  }

  /** Returns where the leader should retry: at the end of this log, or before the conflicting term. */
  private hint(refused: number): number {
    if (refused > this.log.lastIndex) return this.log.lastIndex;
    let index = refused - 1;
    while (index > this.commitIndex && this.log.termAt(index) === this.log.termAt(refused)) index--;
    return index;
  }

  private merge({ prevLogIndex, entries }: AppendArgs): void {
    const isNew = (entry: Entry, index: number) => index > this.log.baseIndex && this.log.termAt(index) !== entry.term;
    const known = entries.findIndex((entry, i) => isNew(entry, prevLogIndex + 1 + i));
    if (known < 0) return;
    if (prevLogIndex + known < this.log.lastIndex) this.truncateAfter(prevLogIndex + known);
    this.append(entries.slice(known));
  }

  private commitTo(index: number): void {
    while (this.commitIndex < index) {
      const [{ command }] = this.log.after(this.commitIndex, 1);
      this.applyCh.send({ index: ++this.commitIndex, command });
    }
  }

  private onChunk(args: ChunkArgs): ChunkReply {
    if (!this.follow(args)) return { term: this.term, installed: false, offset: 0 };
    if (args.lastIncludedIndex <= this.commitIndex) return { term: this.term, installed: true, offset: 0 };
    const id = `${args.term}/${args.lastIncludedIndex}`;
    if (this.incoming?.id !== id && args.offset === 0) this.incoming = { id, data: "" };
    if (this.incoming?.id !== id) return { term: this.term, installed: false, offset: 0 };
    const fits = args.offset === this.incoming.data.length;
    if (fits) this.incoming.data += args.data;
    const { data } = this.incoming;
    if (fits && args.done) this.install({ index: args.lastIncludedIndex, term: args.lastIncludedTerm, data });
    return { term: this.term, installed: fits && args.done, offset: data.length };
  }

  private install(snapshot: Snapshot): void {
    this.incoming = undefined;
    this.storedIndex = Math.min(this.storedIndex, this.commitIndex);
    this.adoptSnapshot(snapshot);
    this.commitIndex = snapshot.index;
    this.applyCh.send({ snapshot: snapshot.data, snapshotIndex: snapshot.index, snapshotTerm: snapshot.term });
  }

  // Leading

  private becomeLeader(): void {
    this.role = "leader";
    this.leaderId = this.me;
    this.followers = this.others.map((id) => new Progress(id, this.log.lastIndex + 1));
    this.setTimer("role", QUORUM_CHECK_MS, () => this.checkQuorum());
    this.heartbeat();
  }

  private checkQuorum(): void {
    if (this.followers.filter((follower) => follower.heard).length + 1 < this.majority) return this.becomeFollower();
    for (const follower of this.followers) follower.heard = false;
    this.setTimer("role", QUORUM_CHECK_MS, () => this.checkQuorum());
  }

  private heartbeat(): void {
    if (this.role !== "leader") return;
    this.callEveryone();
    this.setTimer("heartbeat", HEARTBEAT_MS, () => this.heartbeat());
  }

  private callEveryone(): void {
    for (const follower of this.followers) follower.due = true;
    this.flushSoon();
  }

  private flushSoon(): void {
    if (!this.timers.has("flush")) this.setTimer("flush", LINGER_MS, () => this.flush());
  }

  /** Each flush starts a new round. Its replies prove that this server still led after the earlier reads arrived. */
  private flush(): void {
    this.round++;
    for (const follower of this.followers) this.replicate(follower);
    this.releaseReads();
  }

  private replicate(follower: Progress): void {
    if (follower.next <= this.log.baseIndex) {
      if (follower.due) this.sendChunk(follower);
    } else {
      const entries = follower.hasRoom ? this.log.after(follower.next - 1, MAX_BATCH) : [];
      if (follower.due || entries.length > 0) this.sendAppend(follower, entries);
    }
    follower.due = false;
  }

  private sendAppend(follower: Progress, entries: Entry[]): void {
    const prevLogIndex = follower.next - 1;
    const prevLogTerm = this.log.termAt(prevLogIndex)!;
    const args = {
      term: this.term,
      leaderId: this.me,
      prevLogIndex,
      prevLogTerm,
      entries,
      leaderCommit: this.commitIndex,
    };
    follower.next += entries.length;
    if (entries.length > 0) follower.inFlight.push(follower.next - 1);
    this.ask<AppendReply>(follower, "Raft.appendEntries", args, (reply) => {
      if (reply.success) follower.confirm(reply.index);
      else follower.backUp(prevLogIndex, reply.index);
    });
  }

  private sendChunk(follower: Progress): void {
    // Until the follower has the first chunk, a transfer can switch to the latest snapshot.
    if (!follower.transfer?.offset) {
      const latest = { index: this.log.baseIndex, term: this.log.baseTerm, data: this.snapshotData };
      follower.transfer = { snapshot: latest, offset: 0 };
    }
    const { snapshot, offset } = follower.transfer;
    const args: ChunkArgs = {
      term: this.term,
      leaderId: this.me,
      lastIncludedIndex: snapshot.index,
      lastIncludedTerm: snapshot.term,
      offset,
      data: snapshot.data.slice(offset, offset + CHUNK_LENGTH),
      done: offset + CHUNK_LENGTH >= snapshot.data.length,
    };
    this.ask<ChunkReply>(follower, "Raft.installSnapshot", args, (reply) => this.onChunkReply(follower, args, reply));
  }

  private onChunkReply(follower: Progress, args: ChunkArgs, reply: ChunkReply): void {
    if (reply.installed) return follower.confirm(args.lastIncludedIndex);
    const { transfer } = follower;
    if (transfer?.snapshot.index !== args.lastIncludedIndex || transfer.offset !== args.offset) return;
    transfer.offset = reply.offset;
    follower.due = true;
  }

  /** Sends a request as leader, and handles the reply only if this server still leads the same term. */
  private ask<Reply extends { term: number }>(
    follower: Progress,
    method: string,
    args: FromLeader,
    onReply: (reply: Reply) => void,
  ): void {
    const { round } = this;
    this.send<Reply>(follower.id, method, args, (reply) => {
      this.observeTerm(reply.term);
      if (this.role !== "leader" || args.term !== this.term) return;
      follower.heard = true;
      follower.round = Math.max(follower.round, round);
      onReply(reply);
      this.advanceCommit();
      if (follower.due || (follower.hasRoom && follower.next <= this.log.lastIndex)) this.flushSoon();
    });
  }

  /** Returns the highest value that a majority has reached. */
  private agreed(own: number, of: (follower: Progress) => number): number {
    return [own, ...this.followers.map(of)].sort((a, b) => b - a)[this.majority - 1];
  }

  private advanceCommit(): void {
    const index = this.agreed(this.storedIndex, (follower) => follower.match);
    if (this.log.termAt(index) === this.term) this.commitTo(index);
    this.releaseReads();
  }

  // Reads

  private onRead(answer: Read["answer"]): void {
    if (this.role !== "leader") return answer(undefined);
    this.reads.push({ round: this.round + 1, answer });
    this.callEveryone();
  }

  private releaseReads(): void {
    if (this.reads.length === 0) return;
    // A new leader knows what is committed only once it has committed an entry of its own.
    if (this.log.termAt(this.commitIndex) !== this.term) return;
    const confirmed = this.agreed(this.round, (follower) => follower.round);
    while (this.reads.length > 0 && this.reads[0].round <= confirmed) this.reads.shift()!.answer(this.commitIndex);
  }
}
