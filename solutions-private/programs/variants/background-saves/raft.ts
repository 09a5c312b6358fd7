import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

interface Entry {
  t: number;
  c: Json;
}

/** All messages between servers. There are no RPC replies: a response is a separate message. */
type Message = { from: number; term: number } & (
  | { kind: "elect"; last: number; lastTerm: number }
  | { kind: "elected"; yes: boolean }
  | { kind: "append"; after: number; afterTerm: number; entries: Entry[]; commit: number }
  | { kind: "stored"; upTo: number }
  | { kind: "gap"; after: number; retry: number }
  | { kind: "image"; index: number; indexTerm: number; image: string }
);

/** The leader's state for one follower. */
interface Progress {
  /** The follower has saved the entries up to this index. */
  match: number;
  next: number;
  /** The leader sends one message at a time until it knows where the logs diverge. Then it streams. */
  isProbing: boolean;
  /** The last index of each message in flight. */
  flying: number[];
}

/** A save in progress, and the state that will be on disk when it finishes. */
interface Saving {
  state: string;
  last: number;
}

const HEARTBEAT_MS = 80;
const TIMEOUT_MS = [280, 560] as const;
const SAVE_MS = 6;
const BATCH_MS = 1;
const ENTRIES_A_MESSAGE = 16;
const MESSAGES_ON_THE_WAY = 8;

/** A Raft that saves entries in the background while the leader keeps sending. */
export class Raft {
  private role: "follower" | "candidate" | "leader" = "follower";
  private isKilled = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private batch: ReturnType<typeof setTimeout> | undefined;

  // Persistent state.
  private term = 0;
  private vote = -1;
  private entries: Entry[] = [];
  /** The index of the entry just before the log. */
  private base = 0;
  private baseTerm = 0;

  /** The index of the last entry on disk. */
  private durable = 0;
  private saving: Saving | undefined;

  private committed = 0;
  private applied = 0;
  private votes = new Set<number>();
  private progress: Progress[] = [];

  /** The leader of this term, and the last entry that this log is known to share with it. */
  private leader = -1;
  private shared = 0;

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    const state = persister.readRaftState();
    if (state !== undefined) {
      const saved = JSON.parse(state) as [number, number, number, number, Entry[]];
      [this.term, this.vote, this.base, this.baseTerm, this.entries] = saved;
    }
    this.committed = this.applied = this.base;
    this.durable = this.last;
    this.awaitLeader();
  }

  getState(): RaftState {
    return { term: this.term, isLeader: this.role === "leader" };
  }

  start(command: Json): StartResult {
    if (this.role !== "leader" || this.isKilled) return { index: 0, term: this.term, isLeader: false };
    this.entries.push({ t: this.term, c: command });
    this.saveSoon();
    this.batch ??= setTimeout(() => {
      this.batch = undefined;
      this.stream();
    }, BATCH_MS);
    return { index: this.last, term: this.term, isLeader: true };
  }

  snapshot(index: number, snapshot: string): void {
    if (index <= this.base || this.isKilled) return;
    const term = this.termAt(index);
    this.entries = this.entries.slice(index - this.base);
    this.base = index;
    this.baseTerm = term;
    this.saveNow(snapshot);
    this.tellWhatIsSaved();
  }

  kill(): void {
    this.isKilled = true;
    clearTimeout(this.timer);
    clearTimeout(this.batch);
  }

  /** The only RPC handler. */
  receive(message: Message): void {
    if (this.isKilled) return;
    if (message.term > this.term) this.enter(message.term);
    if (message.term < this.term) return this.correct(message);
    switch (message.kind) {
      case "elect":
        return this.onElect(message);
      case "elected":
        return this.onElected(message);
      case "append":
        return this.onAppend(message);
      case "stored":
        return this.onStored(message);
      case "gap":
        return this.onGap(message);
      case "image":
        return this.onImage(message);
    }
  }

  /** Sends the current term to a stale sender, unless its message was only a response. */
  private correct({ kind, from }: Message): void {
    if (kind === "elect" || kind === "append" || kind === "image") this.tell(from, { kind: "elected", yes: false });
  }

  private tell(to: number, message: object): void {
    void this.peers[to]!.call("Raft.receive", { from: this.me, term: this.term, ...message });
  }

  // ---- elections ----

  private awaitLeader(): void {
    clearTimeout(this.timer);
    const [least, most] = TIMEOUT_MS;
    this.timer = setTimeout(() => this.campaign(), least + Math.random() * (most - least));
  }

  private enter(term: number): void {
    const wasLeader = this.role === "leader";
    this.term = term;
    this.vote = -1;
    this.role = "follower";
    this.leader = -1;
    this.shared = 0;
    this.saveNow();
    if (wasLeader) this.awaitLeader();
  }

  private campaign(): void {
    this.enter(this.term + 1);
    this.role = "candidate";
    this.vote = this.me;
    this.saveNow();
    this.awaitLeader();
    this.votes = new Set();
    for (const peer of this.others)
      this.tell(peer, { kind: "elect", last: this.last, lastTerm: this.termAt(this.last) });
    this.onElected({ from: this.me, yes: true });
  }

  private onElect({ from, last, lastTerm }: Message & { kind: "elect" }): void {
    const ownTerm = this.termAt(this.last);
    const isFit = lastTerm > ownTerm || (lastTerm === ownTerm && last >= this.last);
    const yes = isFit && (this.vote === -1 || this.vote === from);
    if (yes && this.vote === -1) {
      this.vote = from;
      this.saveNow();
      this.awaitLeader();
    }
    this.tell(from, { kind: "elected", yes });
  }

  private onElected({ from, yes }: { from: number; yes: boolean }): void {
    if (this.role !== "candidate" || !yes) return;
    this.votes.add(from);
    if (this.votes.size > this.peers.length / 2) this.lead();
  }

  private lead(): void {
    this.role = "leader";
    this.progress = this.peers.map(() => ({ match: 0, next: this.last + 1, isProbing: true, flying: [] }));
    this.heartbeat();
  }

  // ---- the leader's side of the log ----

  private heartbeat(): void {
    clearTimeout(this.timer);
    for (const peer of this.others) {
      // The response to this heartbeat reveals whether the earlier messages arrived.
      this.progress[peer]!.flying = [];
      this.send(peer);
    }
    this.timer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);
  }

  /** Sends new entries to all followers that are keeping up. */
  private stream(): void {
    if (this.role !== "leader" || this.isKilled) return;
    for (const peer of this.others) {
      const to = this.progress[peer]!;
      while (!to.isProbing && to.next <= this.last && to.flying.length < MESSAGES_ON_THE_WAY) this.send(peer);
    }
  }

  private send(peer: number): void {
    const to = this.progress[peer]!;
    if (to.next <= this.base) return this.sendImage(peer);
    const after = to.next - 1;
    const entries = this.entries.slice(after - this.base, after - this.base + ENTRIES_A_MESSAGE);
    this.tell(peer, { kind: "append", after, afterTerm: this.termAt(after), entries, commit: this.committed });
    if (to.isProbing) return;
    to.next += entries.length;
    if (entries.length > 0) to.flying.push(to.next - 1);
  }

  private sendImage(peer: number): void {
    const to = this.progress[peer]!;
    // The snapshot replaces all entries up to the base.
    const { base: index, baseTerm: indexTerm } = this;
    const image = this.persister.readSnapshot()!;
    this.tell(peer, { kind: "image", index, indexTerm, image });
    to.next = this.base + 1;
    to.isProbing = true;
  }

  private onStored({ from, upTo }: Message & { kind: "stored" }): void {
    if (this.role !== "leader") return;
    const of = this.progress[from]!;
    of.flying = of.flying.filter((last) => last > upTo);
    if (upTo < of.match) return;
    of.match = upTo;
    of.next = Math.max(of.next, upTo + 1);
    of.isProbing = false;
    this.commitStored();
    this.stream();
  }

  private onGap({ from, after, retry }: Message & { kind: "gap" }): void {
    if (this.role !== "leader") return;
    const of = this.progress[from]!;
    // A stale rejection: the follower already has these entries, or a retry is in flight.
    if (after <= of.match || after >= of.next) return;
    of.next = Math.max(of.match + 1, Math.min(retry, after));
    of.isProbing = true;
    of.flying = [];
    this.send(from);
  }

  private commitStored(): void {
    const stored = this.progress.map(({ match }, peer) => (peer === this.me ? this.durable : match));
    const index = stored.sort((a, b) => b - a)[Math.floor(this.peers.length / 2)]!;
    if (index > this.committed && this.termAt(index) === this.term) this.commit(index);
  }

  // ---- the follower's side of the log ----

  private follow(leader: number): void {
    this.role = "follower";
    this.leader = leader;
    this.awaitLeader();
  }

  private onAppend({ from, after, afterTerm, entries, commit }: Message & { kind: "append" }): void {
    this.follow(from);
    if (after > this.last) return this.tell(from, { kind: "gap", after, retry: this.last + 1 });
    if (after >= this.base && this.termAt(after) !== afterTerm)
      return this.tell(from, { kind: "gap", after, retry: this.firstOfTermAt(after) });
    this.take(after + 1, entries);
    const upTo = after + entries.length;
    this.shared = Math.max(this.shared, upTo);
    this.commit(Math.min(commit, upTo));
    if (this.durable >= upTo) this.acknowledge();
  }

  private firstOfTermAt(index: number): number {
    let first = index;
    while (first > this.base + 1 && this.termAt(first - 1) === this.termAt(index)) first--;
    return first;
  }

  private take(from: number, entries: readonly Entry[]): void {
    for (const [i, entry] of entries.entries()) {
      const index = from + i;
      if (index <= this.base || (index <= this.last && this.termAt(index) === entry.t)) continue;
      this.entries.length = index - 1 - this.base;
      this.entries.push(...entries.slice(i));
      // From this index on, neither the disk nor the save in progress matches the log.
      this.durable = Math.min(this.durable, index - 1);
      if (this.saving !== undefined) this.saving.last = Math.min(this.saving.last, index - 1);
      return this.saveSoon();
    }
  }

  /** Tells the leader how much of its log is on this server's disk. */
  private acknowledge(): void {
    this.tell(this.leader, { kind: "stored", upTo: Math.min(this.shared, this.durable) });
  }

  private onImage({ from, index, indexTerm, image }: Message & { kind: "image" }): void {
    this.follow(from);
    if (index > this.committed) {
      const hasIt = index <= this.last && this.termAt(index) === indexTerm;
      this.entries = hasIt ? this.entries.slice(index - this.base) : [];
      this.base = this.committed = this.applied = index;
      this.baseTerm = indexTerm;
      this.saveNow(image);
      this.applyCh.send({ snapshot: image, snapshotIndex: index, snapshotTerm: indexTerm });
    }
    this.shared = Math.max(this.shared, index);
    this.acknowledge();
  }

  private commit(index: number): void {
    this.committed = Math.max(this.committed, index);
    while (this.applied < this.committed) {
      const { c: command } = this.entries[this.applied - this.base]!;
      this.applyCh.send({ index: ++this.applied, command });
    }
  }

  // ---- the disk ----

  private get state(): string {
    return JSON.stringify([this.term, this.vote, this.base, this.baseTerm, this.entries]);
  }

  /** Saves immediately. This cancels any save in progress, which has older state. */
  private saveNow(snapshot?: string): void {
    this.persister.save(this.state, snapshot);
    this.saving = undefined;
    this.durable = this.last;
  }

  /** Saves the current log in the background. Later changes go into the next save. */
  private saveSoon(): void {
    if (this.saving !== undefined) return;
    const saving = { state: this.state, last: this.last };
    this.saving = saving;
    setTimeout(() => this.saved(saving), SAVE_MS);
  }

  private saved(saving: Saving): void {
    if (this.saving !== saving || this.isKilled) return;
    this.persister.save(saving.state);
    this.saving = undefined;
    this.durable = Math.max(this.durable, saving.last);
    if (this.durable < this.last) this.saveSoon();
    this.tellWhatIsSaved();
  }

  private tellWhatIsSaved(): void {
    if (this.role === "leader") this.commitStored();
    else if (this.leader >= 0) this.acknowledge();
  }

  // ---- helpers ----

  private get others(): number[] {
    return this.peers.map((_, peer) => peer).filter((peer) => peer !== this.me);
  }

  private get last(): number {
    return this.base + this.entries.length;
  }

  private termAt(index: number): number {
    return index === this.base ? this.baseTerm : this.entries[index - 1 - this.base]!.t;
  }
}
