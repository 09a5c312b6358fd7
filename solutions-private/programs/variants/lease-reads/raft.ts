import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

interface Entry {
  term: number;
  command: Json;
}

interface BallotArgs {
  term: number;
  candidateId: number;
  lastLogIndex: number;
  lastLogTerm: number;
  /** Only asks whether the vote would be granted: a pre-vote (Ongaro's thesis §9.6). */
  isPoll: boolean;
}

interface BallotReply {
  term: number;
  granted: boolean;
}

interface AppendArgs {
  term: number;
  leaderId: number;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  leaderCommit: number;
}

interface AppendReply {
  term: number;
  success: boolean;
  /** On success, the last entry that is known to match. Otherwise, the last one that may match. */
  upTo: number;
}

interface SnapshotArgs {
  term: number;
  leaderId: number;
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  data: string;
}

/** A read that waits for confirmation that this server still leads. */
interface Read {
  askedAtMs: number;
  /** The index that must be applied before the read. Unknown until the leader has committed in its term. */
  index: number | undefined;
  done: (index: number | undefined) => void;
}

const TICK_MS = 10;
const HEARTBEAT_MS = 60;
/** For this long after a leader's message, a server supports no candidate. */
const LOYALTY_MS = 250;
/** No other server can lead for this long after a round that a majority answered. It is less than LOYALTY_MS. */
const LEASE_MS = 200;
const ELECTION_MS = [300, 600] as const;
/** A leader steps down if it doesn't hear from a majority for this long. */
const LONELY_MS = 600;

/** Raft with pre-votes, leader leases and reads without log entries (Ongaro's thesis §6.4, §9.6). */
export class Raft {
  private role: "follower" | "poller" | "candidate" | "leader" = "follower";
  private leaderId: number | undefined;
  private isKilled = false;
  private readonly ticker = setInterval(() => this.tick(), TICK_MS);

  private term = 0;
  private votedFor: number | undefined;
  /** The first entry is a sentinel for the snapshot's last entry, and has no command. */
  private log: Entry[] = [{ term: 0, command: null }];
  private firstIndex = 0;

  private committed = 0;
  private applied = 0;

  /** Starts at boot, because a promise made to a leader before a crash still holds. */
  private heardAtMs = performance.now();
  private electionAtMs = 0;
  private heartbeatAtMs = 0;
  /** Counts this server's pre-votes and elections, to match replies to them. */
  private round = 0;
  private ayes = new Set<number>();

  private next: number[] = [];
  private match: number[] = [];
  /** For each peer, the send time of the latest message in this term that it has answered. */
  private confirmedAtMs: number[] = [];
  private reads: Read[] = [];

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    const saved = persister.readRaftState();
    if (saved !== undefined) {
      const { term, votedFor, log, firstIndex } = JSON.parse(saved) as {
        term: number;
        votedFor?: number;
        log: Entry[];
        firstIndex: number;
      };
      this.term = term;
      this.votedFor = votedFor;
      this.log = log;
      this.firstIndex = firstIndex;
      this.committed = this.applied = firstIndex;
    }
    this.postponeElection();
  }

  getState(): RaftState {
    return { term: this.term, isLeader: this.role === "leader" };
  }

  start(command: Json): StartResult {
    if (this.role !== "leader" || this.isKilled) return { index: 0, term: this.term, isLeader: false };
    this.log.push({ term: this.term, command });
    this.save();
    this.match[this.me] = this.lastIndex;
    this.commitWhatMatches();
    this.sendToAll();
    return { index: this.lastIndex, term: this.term, isLeader: true };
  }

  snapshot(index: number, snapshot: string): void {
    if (index <= this.firstIndex || this.isKilled) return;
    this.log = [{ term: this.termAt(index), command: null }, ...this.log.slice(index + 1 - this.firstIndex)];
    this.firstIndex = index;
    this.save(snapshot);
  }

  kill(): void {
    this.isKilled = true;
    clearInterval(this.ticker);
    this.refuseReads();
  }

  // ---- reads ----

  /** The server to ask for a read index, if one is known. */
  get leader(): number | undefined {
    return this.role === "leader" ? this.me : this.leaderId;
  }

  /** Whether this leader knows how far its predecessors had committed. */
  get hasCommittedInItsTerm(): boolean {
    return this.termAt(this.committed) === this.term;
  }

  /** Returns the index that a read must wait for, or `undefined` if this server isn't the leader. */
  readIndex(): Promise<number | undefined> {
    if (this.role !== "leader" || this.isKilled) return Promise.resolve(undefined);
    return new Promise((done) => {
      this.reads.push({ askedAtMs: performance.now(), index: undefined, done });
      this.answerReads();
      if (this.reads.length > 0) this.sendToAll();
    });
  }

  private answerReads(): void {
    if (!this.hasCommittedInItsTerm) return;
    const confirmedAtMs = this.confirmedByMajorityAtMs();
    const hasLease = performance.now() < confirmedAtMs + LEASE_MS;
    for (const read of this.reads) read.index ??= this.committed;
    const isSure = ({ askedAtMs }: Read): boolean => hasLease || confirmedAtMs >= askedAtMs;
    const sure = this.reads.filter(isSure);
    this.reads = this.reads.filter((read) => !isSure(read));
    for (const { index, done } of sure) done(index);
  }

  private refuseReads(): void {
    for (const { done } of this.reads) done(undefined);
    this.reads = [];
  }

  /** Returns the latest time at which a majority is known to have followed this leader. */
  private confirmedByMajorityAtMs(): number {
    const times = this.peers.map((_, peer) => (peer === this.me ? performance.now() : this.confirmedAtMs[peer]!));
    return times.sort((a, b) => b - a)[Math.floor(this.peers.length / 2)]!;
  }

  // ---- elections ----

  private tick(): void {
    const nowMs = performance.now();
    if (this.role !== "leader") {
      if (nowMs >= this.electionAtMs) this.poll();
      return;
    }
    if (this.confirmedByMajorityAtMs() < nowMs - LONELY_MS) return this.follow(undefined);
    if (nowMs >= this.heartbeatAtMs) this.sendToAll();
  }

  private postponeElection(): void {
    const [least, most] = ELECTION_MS;
    this.electionAtMs = performance.now() + least + Math.random() * (most - least);
  }

  private poll(): void {
    this.role = "poller";
    this.leaderId = undefined;
    this.ask(true);
  }

  private campaign(): void {
    this.role = "candidate";
    this.term++;
    this.votedFor = this.me;
    this.save();
    this.ask(false);
  }

  private ask(isPoll: boolean): void {
    this.postponeElection();
    this.round++;
    this.ayes = new Set();
    const term = isPoll ? this.term + 1 : this.term;
    const args = { term, candidateId: this.me, ...this.endOfLog(), isPoll };
    for (const peer of this.others) void this.askOne(peer, args, this.round);
    this.count(this.me);
  }

  private async askOne(peer: number, args: BallotArgs, round: number): Promise<void> {
    const reply = await this.peers[peer]!.call<BallotReply>("Raft.ballot", args);
    if (reply === undefined || this.isKilled) return;
    if (reply.term > this.term) return this.enter(reply.term);
    if (reply.granted && round === this.round) this.count(peer);
  }

  private count(peer: number): void {
    this.ayes.add(peer);
    if (this.ayes.size <= this.peers.length / 2) return;
    if (this.role === "poller") this.campaign();
    else if (this.role === "candidate") this.lead();
  }

  ballot(args: BallotArgs): BallotReply {
    const refusal = { term: this.term, granted: false };
    const hasLeader =
      this.role === "leader"
        ? performance.now() < this.confirmedByMajorityAtMs() + LOYALTY_MS
        : performance.now() < this.heardAtMs + LOYALTY_MS;
    if (hasLeader) return refusal;
    if (args.isPoll) return { term: this.term, granted: args.term > this.term && this.isBehind(args) };
    if (args.term > this.term) this.enter(args.term);
    const isFree = this.votedFor === undefined || this.votedFor === args.candidateId;
    if (args.term < this.term || !isFree || !this.isBehind(args)) return { term: this.term, granted: false };
    this.votedFor = args.candidateId;
    this.save();
    this.postponeElection();
    return { term: this.term, granted: true };
  }

  /** Whether the candidate's log is at least as up to date as this one. */
  private isBehind({ lastLogIndex, lastLogTerm }: BallotArgs): boolean {
    const own = this.endOfLog();
    return lastLogTerm > own.lastLogTerm || (lastLogTerm === own.lastLogTerm && lastLogIndex >= own.lastLogIndex);
  }

  private lead(): void {
    this.role = "leader";
    this.next = this.peers.map(() => this.lastIndex + 1);
    this.match = this.peers.map((_, peer) => (peer === this.me ? this.lastIndex : 0));
    // A new leader gets time to hear from the others, but no lease.
    this.confirmedAtMs = this.peers.map(() => performance.now() - LEASE_MS);
    this.sendToAll();
  }

  /** Becomes a follower, keeping the current term and vote. */
  private follow(leaderId: number | undefined): void {
    if (this.role !== "follower") this.round++;
    this.role = "follower";
    this.leaderId = leaderId;
    this.refuseReads();
    this.postponeElection();
  }

  private enter(term: number): void {
    const wasLeader = this.role === "leader";
    this.term = term;
    this.votedFor = undefined;
    this.save();
    this.role = "follower";
    this.leaderId = undefined;
    this.round++;
    this.refuseReads();
    if (wasLeader) this.postponeElection();
  }

  // ---- replication ----

  private sendToAll(): void {
    this.heartbeatAtMs = performance.now() + HEARTBEAT_MS;
    for (const peer of this.others) void this.send(peer);
  }

  private async send(peer: number): Promise<void> {
    if (this.next[peer]! <= this.firstIndex) return this.sendSnapshot(peer);
    const prevLogIndex = this.next[peer]! - 1;
    const entries = this.log.slice(prevLogIndex + 1 - this.firstIndex);
    const leaderId = this.me;
    const prevLogTerm = this.termAt(prevLogIndex);
    const leaderCommit = this.committed;
    const args: AppendArgs = { term: this.term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit };
    this.next[peer] = this.lastIndex + 1;
    const sentAtMs = performance.now();
    const reply = await this.peers[peer]!.call<AppendReply>("Raft.append", args);
    if (!this.stillLeads(args.term)) return;
    if (reply === undefined) {
      this.next[peer] = Math.max(this.match[peer]! + 1, Math.min(this.next[peer]!, prevLogIndex + 1));
      return;
    }
    if (reply.term > this.term) return this.enter(reply.term);
    this.confirm(peer, sentAtMs);
    if (reply.success) this.matched(peer, reply.upTo);
    else if (reply.upTo >= this.match[peer]! && reply.upTo + 1 < this.next[peer]!) {
      this.next[peer] = reply.upTo + 1;
      await this.send(peer);
    }
  }

  private stillLeads(term: number): boolean {
    return this.role === "leader" && this.term === term && !this.isKilled;
  }

  private confirm(peer: number, sentAtMs: number): void {
    this.confirmedAtMs[peer] = Math.max(this.confirmedAtMs[peer]!, sentAtMs);
    this.answerReads();
  }

  private matched(peer: number, upTo: number): void {
    this.match[peer] = Math.max(this.match[peer]!, upTo);
    this.next[peer] = Math.max(this.next[peer]!, this.match[peer]! + 1);
    this.commitWhatMatches();
  }

  private commitWhatMatches(): void {
    const index = [...this.match].sort((a, b) => b - a)[Math.floor(this.peers.length / 2)]!;
    if (index <= this.committed || this.termAt(index) !== this.term) return;
    this.commit(index);
    this.answerReads();
  }

  append(args: AppendArgs): AppendReply {
    const refusal = { term: this.term, success: false, upTo: 0 };
    if (args.term < this.term) return refusal;
    this.hear(args);
    const { prevLogIndex, entries } = args;
    if (prevLogIndex > this.lastIndex) return { term: this.term, success: false, upTo: this.lastIndex };
    if (prevLogIndex >= this.firstIndex && this.termAt(prevLogIndex) !== args.prevLogTerm)
      return { term: this.term, success: false, upTo: this.beforeTermOf(prevLogIndex) };
    this.store(prevLogIndex + 1, entries);
    const upTo = prevLogIndex + entries.length;
    this.commit(Math.min(args.leaderCommit, upTo));
    return { term: this.term, success: true, upTo };
  }

  private hear({ term, leaderId }: { term: number; leaderId: number }): void {
    if (term > this.term) this.enter(term);
    this.heardAtMs = performance.now();
    this.follow(leaderId);
  }

  private beforeTermOf(index: number): number {
    let before = index;
    while (before > this.firstIndex && this.termAt(before) === this.termAt(index)) before--;
    return before;
  }

  private store(from: number, entries: readonly Entry[]): void {
    const isNew = ({ term }: Entry, i: number): boolean =>
      from + i > this.firstIndex && (from + i > this.lastIndex || this.termAt(from + i) !== term);
    const first = entries.findIndex(isNew);
    if (first < 0) return;
    this.log.splice(from + first - this.firstIndex, Infinity, ...entries.slice(first));
    this.save();
  }

  private commit(index: number): void {
    this.committed = Math.max(this.committed, index);
    while (this.applied < this.committed) {
      this.applied++;
      this.applyCh.send({ index: this.applied, command: this.log[this.applied - this.firstIndex]!.command });
    }
  }

  // ---- snapshots ----

  private async sendSnapshot(peer: number): Promise<void> {
    const leaderId = this.me;
    const lastIncludedIndex = this.firstIndex;
    const lastIncludedTerm = this.log[0]!.term;
    const data = this.persister.readSnapshot()!;
    const args: SnapshotArgs = { term: this.term, leaderId, lastIncludedIndex, lastIncludedTerm, data };
    this.next[peer] = args.lastIncludedIndex + 1;
    const sentAtMs = performance.now();
    const reply = await this.peers[peer]!.call<{ term: number }>("Raft.install", args);
    if (!this.stillLeads(args.term)) return;
    if (reply === undefined) {
      this.next[peer] = this.match[peer]! + 1;
      return;
    }
    if (reply.term > this.term) return this.enter(reply.term);
    this.confirm(peer, sentAtMs);
    this.matched(peer, args.lastIncludedIndex);
  }

  install(args: SnapshotArgs): { term: number } {
    if (args.term < this.term) return { term: this.term };
    this.hear(args);
    const { lastIncludedIndex: index, lastIncludedTerm: term, data } = args;
    if (index <= this.committed) return { term: this.term };
    const hasIt = index <= this.lastIndex && this.termAt(index) === term;
    this.log = [{ term, command: null }, ...(hasIt ? this.log.slice(index + 1 - this.firstIndex) : [])];
    this.firstIndex = this.committed = this.applied = index;
    this.save(data);
    this.applyCh.send({ snapshot: data, snapshotIndex: index, snapshotTerm: term });
    return { term: this.term };
  }

  // ---- state ----

  private save(snapshot?: string): void {
    const { term, votedFor, log, firstIndex } = this;
    this.persister.save(JSON.stringify({ term, votedFor, log, firstIndex }), snapshot);
  }

  private get others(): number[] {
    return this.peers.flatMap((_, peer) => (peer === this.me ? [] : [peer]));
  }

  private get lastIndex(): number {
    return this.firstIndex + this.log.length - 1;
  }

  private endOfLog(): { lastLogIndex: number; lastLogTerm: number } {
    return { lastLogIndex: this.lastIndex, lastLogTerm: this.termAt(this.lastIndex) };
  }

  private termAt(index: number): number {
    return this.log[index - this.firstIndex]!.term;
  }
}
