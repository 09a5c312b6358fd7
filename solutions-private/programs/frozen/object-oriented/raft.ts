/** Raft as a set of small classes: a journal, an election clock, a ballot, and a replicator for each follower. */
import {
  sleep,
  todo,
  type ApplyCh,
  type Json,
  type Peer,
  type Persister,
  type RaftState,
  type StartResult,
} from "raftlab";

interface Record {
  term: number;
  data: Json;
}

interface VoteRequest {
  term: number;
  from: number;
  lastIndex: number;
  lastTerm: number;
}

interface VoteResponse {
  term: number;
  granted: boolean;
}

interface AppendRequest {
  term: number;
  from: number;
  /** The record before the first of `records`. */
  lastIndex: number;
  lastTerm: number;
  records: Record[];
}

interface AppendResponse {
  term: number;
  ok: boolean;
  /** With `ok`, the index up to which the logs match. Otherwise, a lower bound for that index. */
  lastIndex: number;
}

interface HeartbeatRequest {
  term: number;
  from: number;
  /** The follower may apply up to here. */
  committed: number;
}

interface HeartbeatResponse {
  term: number;
}

/** The log, from index 1. */
class Journal {
  private readonly records = new Map<number, Record>();

  get lastIndex(): number {
    return this.records.size;
  }

  get lastTerm(): number {
    return this.termAt(this.lastIndex);
  }

  /** 0 before the first record, -1 after the last. */
  termAt(index: number): number {
    if (index === 0) return 0;
    return this.records.get(index)?.term ?? -1;
  }

  dataAt(index: number): Json {
    return this.records.get(index)!.data;
  }

  add(record: Record): number {
    const index = this.lastIndex + 1;
    this.records.set(index, record);
    return index;
  }

  after(index: number, atMost: number): Record[] {
    return [...this.records.values()].slice(index, index + atMost);
  }

  /** @returns whether anything changed */
  merge(lastIndex: number, records: readonly Record[]): boolean {
    let changed = false;
    records.forEach((record, i) => {
      const index = lastIndex + 1 + i;
      if (this.termAt(index) === record.term) return;
      this.truncate(index);
      this.add(record);
      changed = true;
    });
    return changed;
  }

  private truncate(from: number): void {
    for (let index = this.lastIndex; index >= from; index--) this.records.delete(index);
  }

  toLines(): string[] {
    return [...this.records.values()].map(({ term, data }) => `${term} ${JSON.stringify(data)}`);
  }

  addLine(line: string): void {
    const space = line.indexOf(" ");
    this.add({ term: Number(line.slice(0, space)), data: JSON.parse(line.slice(space + 1)) });
  }
}

/** Calls back when no leader has been heard for a while. */
class ElectionClock {
  private static readonly MIN_MS = 400;
  private static readonly MAX_MS = 800;
  private timer?: ReturnType<typeof setTimeout>;

  constructor(private readonly onTimeout: () => void) {}

  restart(): void {
    this.stop();
    const { MIN_MS, MAX_MS } = ElectionClock;
    this.timer = setTimeout(this.onTimeout, MIN_MS + Math.random() * (MAX_MS - MIN_MS));
  }

  stop(): void {
    clearTimeout(this.timer);
  }
}

/** Sends one follower what it lacks, one batch at a time. Lives as long as the leadership does. */
class Replicator {
  private static readonly BATCH = 100;
  private static readonly PATIENCE_MS = 200;
  /** Where the follower's log is known to agree with ours. */
  matched = 0;
  private next: number;
  private busy = false;

  constructor(
    private readonly raft: Raft,
    private readonly journal: Journal,
    private readonly peer: Peer,
    private readonly term: number,
  ) {
    this.next = journal.lastIndex + 1;
  }

  /** Keeps sending until the follower has everything. */
  async pump(): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    while (this.raft.leadsIn(this.term) && this.matched < this.journal.lastIndex) {
      const response = await this.sendBatch();
      if (response === undefined) continue;
      if (response.term > this.term) this.raft.retire(response.term);
      else if (response.ok) this.accepted(response.lastIndex);
      else this.next = Math.max(this.matched, response.lastIndex) + 1;
    }
    this.busy = false;
  }

  async beat(committed: number): Promise<void> {
    const request: HeartbeatRequest = {
      term: this.term,
      from: this.raft.id,
      committed: Math.min(committed, this.matched),
    };
    const response: HeartbeatResponse | undefined = await this.peer.call("Raft.heartbeat", request);
    if (response !== undefined && response.term > this.term) this.raft.retire(response.term);
  }

  private accepted(lastIndex: number): void {
    this.matched = Math.max(this.matched, lastIndex);
    this.next = this.matched + 1;
    if (this.raft.leadsIn(this.term)) this.raft.commit();
  }

  /** A call to an unreachable follower can take seven seconds, so this times out earlier. */
  private async sendBatch(): Promise<AppendResponse | undefined> {
    const lastIndex = this.next - 1;
    const request: AppendRequest = {
      term: this.term,
      from: this.raft.id,
      lastIndex,
      lastTerm: this.journal.termAt(lastIndex),
      records: this.journal.after(lastIndex, Replicator.BATCH),
    };
    const pause = sleep(Replicator.PATIENCE_MS);
    const response = await Promise.race([this.peer.call("Raft.appendEntries", request), pause]);
    if (response === undefined) await pause;
    return response;
  }
}

export class Raft {
  private static readonly HEARTBEAT_MS = 120;

  private mode: "follower" | "candidate" | "leader" | "stopped" = "follower";
  private term = 0;
  private vote: number | undefined;
  private committed = 0;
  private applied = 0;

  private readonly journal = new Journal();
  private readonly clock = new ElectionClock(() => this.campaign());
  private replicators: Replicator[] = [];
  private heart?: ReturnType<typeof setInterval>;

  constructor(
    private readonly peers: readonly Peer[],
    readonly id: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.restore();
    this.clock.restart();
  }

  getState(): RaftState {
    return { term: this.term, isLeader: this.mode === "leader" };
  }

  start(command: Json): StartResult {
    if (this.mode !== "leader") return { index: -1, term: -1, isLeader: false };
    const index = this.journal.add({ term: this.term, data: command });
    this.persist();
    this.commit();
    // Commands that arrive together travel together.
    setTimeout(() => this.replicators.forEach((replicator) => void replicator.pump()), 1);
    return { index, term: this.term, isLeader: true };
  }

  kill(): void {
    this.mode = "stopped";
    this.clock.stop();
    clearInterval(this.heart);
  }

  snapshot(_index: number, _snapshot: string): void {
    todo("2d", "Raft.snapshot");
  }

  // The interface for replicators

  leadsIn(term: number): boolean {
    return this.mode === "leader" && this.term === term;
  }

  /** Steps down because another server has a later term. */
  retire(term: number): void {
    if (this.mode === "stopped" || term <= this.term) return;
    this.term = term;
    this.vote = undefined;
    this.persist();
    this.follow();
  }

  commit(): void {
    for (let index = this.journal.lastIndex; index > this.committed; index--) {
      if (this.journal.termAt(index) !== this.term) return;
      const holders = 1 + this.replicators.filter(({ matched }) => matched >= index).length;
      if (this.isMajority(holders)) return this.applyUpTo(index);
    }
  }

  // Handlers

  requestVote(request: VoteRequest): VoteResponse {
    this.retire(request.term);
    const granted = this.mode !== "stopped" && request.term === this.term && this.mayVoteFor(request);
    if (granted) {
      this.vote = request.from;
      this.persist();
      this.clock.restart();
    }
    return { term: this.term, granted };
  }

  heartbeat(request: HeartbeatRequest): HeartbeatResponse {
    if (this.obey(request)) this.applyUpTo(request.committed);
    return { term: this.term };
  }

  appendEntries(request: AppendRequest): AppendResponse {
    if (!this.obey(request)) return { term: this.term, ok: false, lastIndex: 0 };
    if (this.journal.termAt(request.lastIndex) !== request.lastTerm) {
      return { term: this.term, ok: false, lastIndex: this.committed };
    }
    if (this.journal.merge(request.lastIndex, request.records)) this.persist();
    return { term: this.term, ok: true, lastIndex: request.lastIndex + request.records.length };
  }

  /** Follows the sender, unless its term is over. */
  private obey({ term }: { term: number }): boolean {
    if (term < this.term || this.mode === "stopped") return false;
    this.retire(term);
    this.follow();
    this.clock.restart();
    return true;
  }

  private follow(): void {
    if (this.mode === "leader") {
      clearInterval(this.heart);
      this.clock.restart();
    }
    this.mode = "follower";
  }

  // Elections

  private mayVoteFor({ from, lastIndex, lastTerm }: VoteRequest): boolean {
    if (this.vote !== undefined && this.vote !== from) return false;
    if (lastTerm !== this.journal.lastTerm) return lastTerm > this.journal.lastTerm;
    return lastIndex >= this.journal.lastIndex;
  }

  private campaign(): void {
    this.mode = "candidate";
    this.term++;
    this.vote = this.id;
    this.persist();
    this.clock.restart();

    const { lastIndex, lastTerm } = this.journal;
    const request: VoteRequest = { term: this.term, from: this.id, lastIndex, lastTerm };
    const supporters = new Set([this.id]);
    if (this.isMajority(supporters.size)) return this.lead();
    this.peers.forEach(async (peer, id) => {
      if (id === this.id) return;
      const response: VoteResponse | undefined = await peer.call("Raft.requestVote", request);
      if (response === undefined) return;
      this.retire(response.term);
      if (this.mode !== "candidate" || this.term !== request.term || !response.granted) return;
      supporters.add(id);
      if (this.isMajority(supporters.size)) this.lead();
    });
  }

  private lead(): void {
    this.mode = "leader";
    this.clock.stop();
    const others = this.peers.filter((_, id) => id !== this.id);
    this.replicators = others.map((peer) => new Replicator(this, this.journal, peer, this.term));
    const beat = () => this.replicators.forEach((replicator) => void replicator.beat(this.committed));
    beat();
    this.heart = setInterval(beat, Raft.HEARTBEAT_MS);
    this.replicators.forEach((replicator) => void replicator.pump());
  }

  private isMajority(count: number): boolean {
    return count * 2 > this.peers.length;
  }

  // Applying and persistence

  private applyUpTo(index: number): void {
    this.committed = Math.max(this.committed, index);
    while (this.applied < this.committed) {
      this.applied++;
      this.applyCh.send({ index: this.applied, command: this.journal.dataAt(this.applied) });
    }
  }

  /** First line: term and vote. Then a line for each record. */
  private persist(): void {
    this.persister.save([`${this.term} ${this.vote ?? "-"}`, ...this.journal.toLines()].join("\n"));
  }

  private restore(): void {
    const saved = this.persister.readRaftState();
    if (saved === undefined) return;
    const [head, ...lines] = saved.split("\n");
    const [term, vote] = head.split(" ");
    this.term = Number(term);
    this.vote = vote === "-" ? undefined : Number(vote);
    lines.forEach((line) => this.journal.addLine(line));
  }
}
