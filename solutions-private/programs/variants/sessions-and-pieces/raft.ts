import { sleep, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

/** A log entry, which includes its own index. */
interface Entry {
  index: number;
  term: number;
  command: Json;
}

interface Place {
  index: number;
  term: number;
}

interface Vote {
  term: number;
  granted: boolean;
}

interface Appended {
  term: number;
  success: boolean;
  /** The last entry of the follower's log. */
  lastIndex: number;
}

interface Piece {
  term: number;
  leaderId: number;
  covers: Place;
  offset: number;
  text: string;
  isLast: boolean;
}

interface PieceReply {
  term: number;
  /** How much of this snapshot has arrived; −1 once nothing more is needed. */
  length: number;
}

/** A leader's state for one term. */
interface Reign {
  term: number;
  next: number[];
  match: number[];
  /** Wakes the loops that replicate. */
  bells: Map<number, () => void>;
}

const BEAT_MS = 90;
const ELECTION_MS = [270, 540] as const;
/** How long a loop waits for a reply before it retries. */
const PATIENCE_MS = 120;
const RETRY_PIECE_MS = 30;
const PIECE_CHARS = 700;
/** The number of entries kept before a snapshot, for followers that are almost up to date. */
const KEPT_ENTRIES = 4;

/** Raft with a loop for each follower, separate heartbeats, and snapshots in chunks (Raft §7, Figure 13). */
export class Raft {
  private isKilled = false;
  private role: "follower" | "candidate" | "leader" = "follower";
  private reign: Reign | undefined;
  private deadlineMs = 0;

  private term = 0;
  private votedFor: number | null = null;
  private log: Entry[] = [];
  /** The entry just before the log. */
  private before: Place = { index: 0, term: 0 };
  /** The last entry that the snapshot covers. */
  private covered: Place = { index: 0, term: 0 };

  private commitIndex = 0;
  private lastApplied = 0;
  /** The part of a snapshot that has arrived so far. */
  private incoming: { leaderTerm: number; covers: Place; text: string } | undefined;

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    const saved = persister.readRaftState();
    if (saved !== undefined) Object.assign(this, JSON.parse(saved));
    this.commitIndex = this.lastApplied = this.covered.index;
    void this.watchForLeaders();
  }

  getState(): RaftState {
    return { term: this.term, isLeader: this.role === "leader" };
  }

  start(command: Json): StartResult {
    const { reign } = this;
    if (reign === undefined || this.isKilled) return { index: 0, term: this.term, isLeader: false };
    const index = this.last.index + 1;
    this.log.push({ index, term: this.term, command });
    this.save();
    reign.match[this.me] = index;
    this.advance(reign);
    for (const ring of [...reign.bells.values()]) ring();
    return { index, term: this.term, isLeader: true };
  }

  snapshot(index: number, snapshot: string): void {
    if (index <= this.covered.index || this.isKilled) return;
    this.covered = { index, term: this.termAt(index)! };
    const cut = Math.max(this.before.index, index - KEPT_ENTRIES);
    this.before = { index: cut, term: this.termAt(cut)! };
    this.log = this.log.filter((entry) => entry.index > cut);
    this.save(snapshot);
  }

  kill(): void {
    this.isKilled = true;
    this.abdicate();
  }

  // ---- elections ----

  private async watchForLeaders(): Promise<void> {
    this.postpone();
    while (!this.isKilled) {
      const leftMs = this.deadlineMs - Date.now();
      if (leftMs > 0) await sleep(leftMs);
      else if (this.role === "leader") await sleep(BEAT_MS);
      else this.campaign();
    }
  }

  private postpone(): void {
    const [least, most] = ELECTION_MS;
    this.deadlineMs = Date.now() + least + Math.random() * (most - least);
  }

  private campaign(): void {
    this.postpone();
    this.role = "candidate";
    this.term += 1;
    this.votedFor = this.me;
    this.save();
    const { term } = this;
    let votes = 0;
    const count = (vote: Vote | undefined): void => {
      if (vote === undefined || this.isKilled || this.stepsDownFor(vote.term)) return;
      if (vote.granted && this.role === "candidate" && this.term === term && ++votes > this.peers.length / 2)
        this.ascend();
    };
    const args = { term, candidateId: this.me, lastLogIndex: this.last.index, lastLogTerm: this.last.term };
    for (const peer of this.others) void this.peers[peer]!.call<Vote>("Raft.requestVote", args).then(count);
    count({ term, granted: true });
  }

  requestVote(args: { term: number; candidateId: number; lastLogIndex: number; lastLogTerm: number }): Vote {
    this.stepsDownFor(args.term);
    const { last } = this;
    const isOlder = args.lastLogTerm < last.term || (args.lastLogTerm === last.term && args.lastLogIndex < last.index);
    const isTaken = this.votedFor !== null && this.votedFor !== args.candidateId;
    if (args.term < this.term || isOlder || isTaken) return { term: this.term, granted: false };
    this.votedFor = args.candidateId;
    this.save();
    this.postpone();
    return { term: this.term, granted: true };
  }

  /** Steps down if the term is higher, and returns whether it was. */
  private stepsDownFor(term: number): boolean {
    if (term <= this.term) return false;
    if (this.role === "leader") this.postpone();
    this.abdicate();
    this.term = term;
    this.votedFor = null;
    this.save();
    return true;
  }

  private abdicate(): void {
    this.role = "follower";
    const bells = [...(this.reign?.bells.values() ?? [])];
    this.reign = undefined;
    for (const ring of bells) ring();
  }

  private ascend(): void {
    this.role = "leader";
    const next = this.peers.map(() => this.last.index + 1);
    const match = this.peers.map((_, peer) => (peer === this.me ? this.last.index : 0));
    const reign: Reign = { term: this.term, next, match, bells: new Map() };
    this.reign = reign;
    for (const peer of this.others) {
      void this.beat(peer, reign);
      void this.replicate(peer, reign);
    }
  }

  // ---- heartbeats, which only announce the leader ----

  private async beat(peer: number, reign: Reign): Promise<void> {
    while (this.reign === reign) {
      void this.peers[peer]!.call<number>("Raft.heartbeat", { term: reign.term }).then((term) => {
        if (term !== undefined && !this.isKilled) this.stepsDownFor(term);
      });
      await sleep(BEAT_MS);
    }
  }

  heartbeat({ term }: { term: number }): number {
    this.obeys(term);
    return this.term;
  }

  private obeys(term: number): boolean {
    if (term < this.term) return false;
    this.stepsDownFor(term);
    this.role = "follower";
    this.postpone();
    return true;
  }

  // ---- the leader's loops ----

  private async replicate(peer: number, reign: Reign): Promise<void> {
    while (this.reign === reign) {
      const isThere = reign.next[peer]! > this.before.index;
      const hasAnswered = isThere ? await this.sendEntries(peer, reign) : await this.sendSnapshot(peer, reign);
      const isUpToDate = reign.next[peer]! > this.last.index;
      if (this.reign === reign && (!hasAnswered || isUpToDate)) await this.bell(peer, reign);
    }
  }

  /** Waits until a command is started, or until it is time to resend the commit index. */
  private bell(peer: number, reign: Reign): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => ring(), BEAT_MS);
      const ring = (): void => {
        clearTimeout(timer);
        reign.bells.delete(peer);
        resolve();
      };
      reign.bells.set(peer, ring);
    });
  }

  private ask<Reply extends { term: number }>(peer: number, method: string, args: object): Promise<Reply | undefined> {
    const isOver = sleep(PATIENCE_MS).then(() => undefined);
    return Promise.race([this.peers[peer]!.call<Reply>(method, args), isOver]);
  }

  private async sendEntries(peer: number, reign: Reign): Promise<boolean> {
    const previous = reign.next[peer]! - 1;
    const entries = this.log.filter(({ index }) => index > previous);
    const prevLogTerm = this.termAt(previous);
    const leaderCommit = this.commitIndex;
    const args = { term: reign.term, leaderId: this.me, prevLogIndex: previous, prevLogTerm, entries, leaderCommit };
    const reply = await this.ask<Appended>(peer, "Raft.appendEntries", args);
    if (reply === undefined || this.reign !== reign || this.stepsDownFor(reply.term)) return false;
    if (reply.success) this.stored(peer, reign, previous + entries.length);
    else reign.next[peer] = Math.max(reign.match[peer]! + 1, Math.min(previous, reply.lastIndex + 1));
    return true;
  }

  private stored(peer: number, reign: Reign, index: number): void {
    reign.match[peer] = Math.max(reign.match[peer]!, index);
    reign.next[peer] = reign.match[peer]! + 1;
    this.advance(reign);
  }

  private advance(reign: Reign): void {
    const index = [...reign.match].sort((a, b) => b - a)[Math.floor(this.peers.length / 2)]!;
    if (index > this.commitIndex && this.termAt(index) === reign.term) this.commit(index);
  }

  /** Sends all pieces of the current snapshot in order. */
  private async sendSnapshot(peer: number, reign: Reign): Promise<boolean> {
    const covers = this.covered;
    const whole = this.persister.readSnapshot()!;
    let offset = 0;
    while (this.reign === reign) {
      const text = whole.slice(offset, offset + PIECE_CHARS);
      const isLast = offset + text.length === whole.length;
      const piece: Piece = { term: reign.term, leaderId: this.me, covers, offset, text, isLast };
      const reply = await this.ask<PieceReply>(peer, "Raft.installPiece", piece);
      // Starting over would take a newer snapshot, and on a lossy network no transfer would ever end.
      if (reply === undefined && offset > 0) {
        await sleep(RETRY_PIECE_MS);
        continue;
      }
      if (reply === undefined || this.reign !== reign || this.stepsDownFor(reply.term)) return false;
      if (reply.length < 0) {
        this.stored(peer, reign, covers.index);
        return true;
      }
      offset = Math.min(reply.length, whole.length);
    }
    return false;
  }

  // ---- the follower's side ----

  appendEntries(args: {
    term: number;
    leaderId: number;
    prevLogIndex: number;
    prevLogTerm: number;
    entries: Entry[];
    leaderCommit: number;
  }): Appended {
    const isHeeded = this.obeys(args.term);
    const { prevLogIndex, prevLogTerm, entries } = args;
    const fits = prevLogIndex < this.before.index || this.termAt(prevLogIndex) === prevLogTerm;
    if (!isHeeded || !fits) return { term: this.term, success: false, lastIndex: this.last.index };
    const first = entries.find(({ index, term }) => index > this.before.index && this.termAt(index) !== term);
    if (first !== undefined) {
      const kept = this.log.filter(({ index }) => index < first.index);
      this.log = [...kept, ...entries.filter(({ index }) => index >= first.index)];
      this.save();
    }
    this.commit(Math.min(args.leaderCommit, prevLogIndex + entries.length));
    return { term: this.term, success: true, lastIndex: this.last.index };
  }

  installPiece({ term, covers, offset, text, isLast }: Piece): PieceReply {
    if (!this.obeys(term)) return { term: this.term, length: 0 };
    if (covers.index <= this.commitIndex) return { term: this.term, length: -1 };
    const isSame = this.incoming?.leaderTerm === term && this.incoming.covers.index === covers.index;
    if (!isSame) this.incoming = { leaderTerm: term, covers, text: "" };
    const incoming = this.incoming!;
    if (offset !== incoming.text.length) return { term: this.term, length: incoming.text.length };
    incoming.text += text;
    if (!isLast) return { term: this.term, length: incoming.text.length };
    this.install(covers, incoming.text);
    return { term: this.term, length: -1 };
  }

  private install(covers: Place, snapshot: string): void {
    this.incoming = undefined;
    const hasIt = this.termAt(covers.index) === covers.term;
    this.log = hasIt ? this.log.filter(({ index }) => index > covers.index) : [];
    this.before = this.covered = covers;
    this.save(snapshot);
    this.commitIndex = this.lastApplied = covers.index;
    this.applyCh.send({ snapshot, snapshotIndex: covers.index, snapshotTerm: covers.term });
  }

  private commit(index: number): void {
    this.commitIndex = Math.max(this.commitIndex, index);
    const due = this.log.filter((entry) => entry.index > this.lastApplied && entry.index <= this.commitIndex);
    for (const { index: applied, command } of due) {
      this.lastApplied = applied;
      this.applyCh.send({ index: applied, command });
    }
  }

  // ---- state ----

  private save(snapshot?: string): void {
    const { term, votedFor, log, before, covered } = this;
    this.persister.save(JSON.stringify({ term, votedFor, log, before, covered }), snapshot);
  }

  private get others(): number[] {
    return this.peers.flatMap((_, peer) => (peer === this.me ? [] : [peer]));
  }

  private get last(): Place {
    return this.log.at(-1) ?? this.before;
  }

  /** Returns `undefined` if the log has no entry at that index. */
  private termAt(index: number): number | undefined {
    return index === this.before.index ? this.before.term : this.log[index - this.before.index - 1]?.term;
  }
}
