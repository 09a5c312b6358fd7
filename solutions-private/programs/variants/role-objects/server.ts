/** A key/value server with client sessions and cached answers. Any server answers reads, without using the log. */
import { ApplyChannel, type ApplyMsg, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

const WATCH_MS = 20;
/** After this time a handler gives up, and its clerk tries another server. */
const PATIENCE_MS = 1000;

export type Write = { op: "put" | "append"; key: string; value: string; clientId: string; seq: number };
/** The reply to a write contains the new length of the value. */
export type WriteReply = { ok: true; length: number } | { ok: false };
export type GetReply = { ok: true; value: string } | { ok: false };
type Command = Write | { op: "noop" };
/** A clerk's last write and its result. */
type Session = { seq: number; length: number };
type Waiter = { index: number; term: number; deadline: number; wake: () => void };

export class KVServer {
  readonly raft: Raft;
  private readonly applyCh = new ApplyChannel();
  private store = new Map<string, string>();
  private sessions = new Map<string, Session>();
  private applied = 0;
  private readonly waiters = new Set<Waiter>();
  private openedTerm = 0;
  private readonly watchTimer = setInterval(() => this.watch(), WATCH_MS);

  constructor(
    servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
    const snapshot = persister.readSnapshot();
    if (snapshot !== undefined) this.restore(snapshot);
    void this.applyAll();
  }

  async get({ key }: { key: string }): Promise<GetReply> {
    const index = await this.raft.readIndex();
    if (index === undefined) return { ok: false };
    await this.waitFor(index);
    return this.applied >= index ? { ok: true, value: this.store.get(key) ?? "" } : { ok: false };
  }

  async write(write: Write): Promise<WriteReply> {
    const cached = this.answerTo(write);
    if (cached.ok) return cached;
    const { index, isLeader } = this.raft.start(write);
    if (!isLeader) return { ok: false };
    await this.waitFor(index);
    // Another leader's entry may have taken the index, so only the session tells whether the write was done.
    return this.answerTo(write);
  }

  kill(): void {
    clearInterval(this.watchTimer);
    this.raft.kill();
  }

  private answerTo({ clientId, seq }: Write): WriteReply {
    const session = this.sessions.get(clientId);
    return session?.seq === seq ? { ok: true, length: session.length } : { ok: false };
  }

  /** Waits until the index is applied, the term ends, or the wait times out. */
  private async waitFor(index: number): Promise<void> {
    if (this.applied >= index) return;
    const { term } = this.raft.getState();
    await new Promise<void>((wake) => this.waiters.add({ index, term, deadline: Date.now() + PATIENCE_MS, wake }));
  }

  private wakeWaiters(isDue: (waiter: Waiter) => boolean): void {
    for (const waiter of [...this.waiters].filter(isDue)) {
      this.waiters.delete(waiter);
      waiter.wake();
    }
  }

  /** A new leader commits a no-op, so that it can answer reads. */
  private watch(): void {
    const { term, isLeader } = this.raft.getState();
    this.wakeWaiters((waiter) => waiter.term !== term || waiter.deadline <= Date.now());
    if (!isLeader || this.openedTerm === term) return;
    this.openedTerm = term;
    this.raft.start({ op: "noop" });
  }

  private async applyAll(): Promise<void> {
    for await (const msg of this.applyCh) {
      this.apply(msg);
      this.wakeWaiters((waiter) => waiter.index <= this.applied);
    }
  }

  private apply(msg: ApplyMsg): void {
    if ("snapshot" in msg) return this.restore(msg.snapshot);
    const command = msg.command as Command;
    if (command.op !== "noop") this.execute(command);
    this.applied = msg.index;
    if (this.maxRaftState >= 0 && this.persister.raftStateSize() >= this.maxRaftState) this.takeSnapshot();
  }

  private execute({ op, key, value, clientId, seq }: Write): void {
    if (seq <= (this.sessions.get(clientId)?.seq ?? 0)) return;
    const updated = op === "put" ? value : (this.store.get(key) ?? "") + value;
    this.store.set(key, updated);
    this.sessions.set(clientId, { seq, length: updated.length });
  }

  private takeSnapshot(): void {
    const state = { applied: this.applied, store: [...this.store], sessions: [...this.sessions] };
    this.raft.snapshot(this.applied, JSON.stringify(state));
  }

  private restore(snapshot: string): void {
    const state = JSON.parse(snapshot);
    this.applied = state.applied;
    this.store = new Map(state.store);
    this.sessions = new Map(state.sessions);
  }
}
