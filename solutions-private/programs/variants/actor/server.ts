/** A key/value server on the actor Raft: writes go through the log, and reads use batched ReadIndex. */
import { ApplyChannel, type Json, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

const SWEEP_MS = 50;

export type WriteArgs = { op: "put" | "append"; key: string; value: string; clerk: string; seq: number };
/** If `ok` is false, the clerk must try again. */
export type Reply = { ok: boolean; value?: string };

type Waiter = { term: number; isDone: () => boolean; resolve: (done: boolean) => void };
type Saved = { applied: number; store: [string, string][]; sessions: [string, number][] };

export class KVServer {
  readonly raft: Raft;
  private readonly applyCh = new ApplyChannel();
  private readonly sweeper = setInterval(() => this.wakeWaiters(), SWEEP_MS);

  private applied = 0;
  private store = new Map<string, string>();
  /** The sequence number of each clerk's last executed write. */
  private sessions = new Map<string, number>();

  private readonly waiters = new Set<Waiter>();
  /** The writes that are started but not yet applied. A retry joins the first attempt. */
  private readonly underWay = new Map<string, Promise<boolean>>();
  private noOpTerm = 0;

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

  async get({ key }: { key: string }): Promise<Reply> {
    this.openTerm();
    const index = await this.raft.readIndex();
    if (index === undefined || !(await this.until(() => this.applied >= index))) return { ok: false };
    return { ok: true, value: this.store.get(key) ?? "" };
  }

  async write(args: WriteArgs): Promise<Reply> {
    if (this.wasExecuted(args)) return { ok: true };
    const id = `${args.clerk}/${args.seq}`;
    if (!this.underWay.has(id)) {
      if (!this.raft.start(args).isLeader) return { ok: false };
      this.underWay.set(
        id,
        this.until(() => this.wasExecuted(args)),
      );
    }
    const ok = await this.underWay.get(id)!;
    this.underWay.delete(id);
    return { ok };
  }

  kill(): void {
    this.raft.kill();
    clearInterval(this.sweeper);
  }

  /** ReadIndex needs a committed entry of the leader's term, so the first read of a term starts a no-op. */
  private openTerm(): void {
    const { term, isLeader } = this.raft.getState();
    if (!isLeader || this.noOpTerm === term) return;
    this.noOpTerm = term;
    this.raft.start(null);
  }

  /** Resolves to true when the condition holds, or to false when this server stops leading before that. */
  private until(isDone: () => boolean): Promise<boolean> {
    if (isDone()) return Promise.resolve(true);
    return new Promise((resolve) => this.waiters.add({ term: this.raft.getState().term, isDone, resolve }));
  }

  private wakeWaiters(): void {
    const { term, isLeader } = this.raft.getState();
    for (const waiter of this.waiters) {
      const done = waiter.isDone();
      if (!done && isLeader && term === waiter.term) continue;
      this.waiters.delete(waiter);
      waiter.resolve(done);
    }
  }

  private async applyAll(): Promise<void> {
    for await (const msg of this.applyCh) {
      if ("snapshot" in msg) this.restore(msg.snapshot);
      else this.applyEntry(msg.index, msg.command);
      this.wakeWaiters();
    }
  }

  private applyEntry(index: number, command: Json): void {
    this.applied = index;
    if (command !== null) this.execute(command as WriteArgs);
    if (this.maxRaftState >= 0 && this.persister.raftStateSize() >= this.maxRaftState) this.takeSnapshot();
  }

  private wasExecuted({ clerk, seq }: WriteArgs): boolean {
    return seq <= (this.sessions.get(clerk) ?? 0);
  }

  private execute(write: WriteArgs): void {
    if (this.wasExecuted(write)) return;
    const before = write.op === "append" ? (this.store.get(write.key) ?? "") : "";
    this.store.set(write.key, before + write.value);
    this.sessions.set(write.clerk, write.seq);
  }

  private takeSnapshot(): void {
    const saved: Saved = { applied: this.applied, store: [...this.store], sessions: [...this.sessions] };
    this.raft.snapshot(this.applied, JSON.stringify(saved));
  }

  private restore(snapshot: string): void {
    const saved = JSON.parse(snapshot) as Saved;
    this.applied = saved.applied;
    this.store = new Map(saved.store);
    this.sessions = new Map(saved.sessions);
  }
}
