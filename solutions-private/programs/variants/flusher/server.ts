/** A key/value server. Writes go through the log and are executed once. Reads use Raft's read index. */
import { ApplyChannel, sleep, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

export type Write = { op: "put" | "append"; key: string; value: string; clerk: string; seq: number };
export type Reply = { ok: boolean; value?: string };
type Command = Write | { op: "noop" };

/** How long a handler waits before it tells the clerk to try elsewhere. */
const PATIENCE_MS = 1500;

export class KVServer {
  readonly raft: Raft;
  private readonly applyCh = new ApplyChannel();
  private store = new Map<string, string>();
  /** For each clerk, the number of its latest write that was executed. */
  private lastSeq = new Map<string, number>();
  private appliedIndex = 0;
  private noopTerm = 0;
  private readonly waiters = new Set<() => void>();
  private killed = false;

  constructor(
    servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
    const snapshot = persister.readSnapshot();
    if (snapshot !== undefined) this.readSnapshot(snapshot);
    void this.applyLoop();
    void this.ticker();
  }

  async get({ key }: { key: string }): Promise<Reply> {
    await this.waitUntil(() => this.raft.hasCommittedInTerm());
    const index = await this.raft.readIndex();
    if (index === undefined || !(await this.waitUntil(() => this.appliedIndex >= index))) return { ok: false };
    return { ok: true, value: this.store.get(key) ?? "" };
  }

  async putAppend(write: Write): Promise<Reply> {
    if (this.wasExecuted(write)) return { ok: true };
    if (!this.raft.start(write).isLeader) return { ok: false };
    return { ok: await this.waitUntil(() => this.wasExecuted(write)) };
  }

  kill(): void {
    this.killed = true;
    this.raft.kill();
  }

  /** Resolves to true when the condition holds, or to false on a timeout or a loss of leadership. */
  private waitUntil(condition: () => boolean): Promise<boolean> {
    const { term } = this.raft.getState();
    const deadline = Date.now() + PATIENCE_MS;
    return new Promise((resolve) => {
      const check = () => {
        const state = this.raft.getState();
        if (!condition() && state.isLeader && state.term === term && Date.now() < deadline) return;
        this.waiters.delete(check);
        resolve(condition());
      };
      this.waiters.add(check);
      check();
    });
  }

  /** Gives each new leader an entry of its own term, and wakes handlers that can no longer succeed. */
  private async ticker(): Promise<void> {
    while (!this.killed) {
      const { term, isLeader } = this.raft.getState();
      if (isLeader && term !== this.noopTerm) this.noopTerm = this.raft.start({ op: "noop" }).term;
      this.waiters.forEach((check) => check());
      this.snapshotIfLarge();
      await sleep(25);
    }
  }

  private async applyLoop(): Promise<void> {
    for await (const msg of this.applyCh) {
      if (this.killed) return;
      if ("snapshot" in msg) this.readSnapshot(msg.snapshot);
      else this.execute(msg.index, msg.command as Command);
      this.waiters.forEach((check) => check());
    }
  }

  private wasExecuted({ clerk, seq }: Write): boolean {
    return seq <= (this.lastSeq.get(clerk) ?? 0);
  }

  private execute(index: number, command: Command): void {
    this.appliedIndex = index;
    if (command.op === "noop" || this.wasExecuted(command)) return;
    const before = command.op === "append" ? (this.store.get(command.key) ?? "") : "";
    this.store.set(command.key, before + command.value);
    this.lastSeq.set(command.clerk, command.seq);
  }

  private snapshotIfLarge(): void {
    if (this.maxRaftState < 0 || this.persister.raftStateSize() < this.maxRaftState) return;
    this.raft.snapshot(this.appliedIndex, this.makeSnapshot());
  }

  private makeSnapshot(): string {
    return JSON.stringify({ index: this.appliedIndex, store: [...this.store], lastSeq: [...this.lastSeq] });
  }

  private readSnapshot(snapshot: string): void {
    const saved = JSON.parse(snapshot);
    this.appliedIndex = saved.index;
    this.store = new Map(saved.store);
    this.lastSeq = new Map(saved.lastSeq);
  }
}
