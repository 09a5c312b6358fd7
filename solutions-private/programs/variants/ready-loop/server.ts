/** A key/value server. Writes go through the log. Reads get a read index from Raft, and wait until it is applied. */
import { ApplyChannel, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

const WAIT_MS = 600;

export type Write = { op: "put" | "append"; key: string; value: string; client: string; seq: number };
export type Answer = { ok: boolean; value?: string };
type Saved = { applied: number; store: [string, string][]; sessions: [string, number][] };

export class KVServer {
  readonly raft: Raft;
  private readonly applyCh = new ApplyChannel();
  private store = new Map<string, string>();
  /** The number of each clerk's latest write. */
  private sessions = new Map<string, number>();
  private applied = 0;
  private readonly waiters = new Set<{ index: number; wake: () => void }>();
  private noOp = { term: 0, index: 0 };

  constructor(
    servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
    const snapshot = persister.readSnapshot();
    if (snapshot !== undefined) this.restore(snapshot);
    void this.applyLoop();
  }

  async get({ key }: { key: string }): Promise<Answer> {
    if (!this.raft.canRead()) await this.openTerm();
    const index = await this.raft.readIndex();
    if (index === undefined || !(await this.reach(index))) return { ok: false };
    return { ok: true, value: this.store.get(key) ?? "" };
  }

  async write(write: Write): Promise<Answer> {
    if (this.isDone(write)) return { ok: true };
    const { index, isLeader } = this.raft.start(write);
    if (isLeader) await this.reach(index);
    return { ok: this.isDone(write) };
  }

  kill(): void {
    this.raft.kill();
  }

  /** A new leader commits one no-op before it serves reads. */
  private async openTerm(): Promise<void> {
    const { term, isLeader } = this.raft.getState();
    if (!isLeader) return;
    if (this.noOp.term !== term) this.noOp = this.raft.start(null);
    await this.reach(this.noOp.index);
  }

  /** Waits until the index is applied or the wait times out, and returns whether it was applied. */
  private reach(index: number): Promise<boolean> {
    if (this.applied >= index) return Promise.resolve(true);
    return new Promise((resolve) => {
      const wake = (): void => {
        clearTimeout(timer);
        this.waiters.delete(waiter);
        resolve(this.applied >= index);
      };
      const timer = setTimeout(wake, WAIT_MS);
      const waiter = { index, wake };
      this.waiters.add(waiter);
    });
  }

  private isDone({ client, seq }: Write): boolean {
    return seq <= (this.sessions.get(client) ?? 0);
  }

  private async applyLoop(): Promise<void> {
    for await (const msg of this.applyCh) {
      if ("snapshot" in msg) this.restore(msg.snapshot);
      else this.execute(msg.index, msg.command as Write | null);
      for (const { index, wake } of this.waiters) if (index <= this.applied) wake();
      if (this.maxRaftState >= 0 && this.persister.raftStateSize() >= this.maxRaftState) this.compact();
    }
  }

  private execute(index: number, write: Write | null): void {
    this.applied = index;
    if (write === null || this.isDone(write)) return;
    const before = write.op === "append" ? (this.store.get(write.key) ?? "") : "";
    this.store.set(write.key, before + write.value);
    this.sessions.set(write.client, write.seq);
  }

  private compact(): void {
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
