/** A key/value server that writes through the log, detects duplicates, and reads by lease or ReadIndex. */
import { ApplyChannel, sleep, type Peer, type Persister } from "raftlab";
import { Raft, Signal } from "./raft";

const PATIENCE_MS = 600;
const SAVED_WITHIN_MS = 50;

export type Write = { op: "put" | "append"; key: string; value: string; client: string; seq: number };
export type Answer = { ok: boolean; value?: string };

export class KVServer {
  readonly raft: Raft;
  private readonly applyCh = new ApplyChannel();
  private values = new Map<string, string>();
  /** The number of each clerk's last write. */
  private sessions = new Map<string, number>();
  private applied = 0;
  private openedTerm = 0;
  private readonly progress = new Signal();
  private secondLook: ReturnType<typeof setTimeout> | undefined;

  constructor(
    servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
    const snapshot = persister.readSnapshot();
    if (snapshot !== undefined) this.readSnapshot(snapshot);
    void this.applyForever();
  }

  async get(args: { key: string }): Promise<Answer> {
    await this.openTerm();
    const index = await Promise.race([this.raft.readIndex(), sleep(PATIENCE_MS).then(() => undefined)]);
    if (index === undefined || !(await this.reach(index))) return { ok: false };
    return { ok: true, value: this.values.get(args.key) ?? "" };
  }

  async putAppend(write: Write): Promise<Answer> {
    if (this.isDone(write)) return { ok: true };
    const { index, isLeader } = this.raft.start(write);
    if (!isLeader) return { ok: false };
    await this.reach(index);
    return { ok: this.isDone(write) };
  }

  kill(): void {
    clearTimeout(this.secondLook);
    this.raft.kill();
  }

  /** A new leader can serve reads only after it has committed an entry, so the first read starts a no-op. */
  private async openTerm(): Promise<void> {
    const { term, isLeader } = this.raft.getState();
    if (!isLeader || term === this.openedTerm) return;
    this.openedTerm = term;
    await this.reach(this.raft.start(null).index);
  }

  /** Waits until the entry at `index` is applied or the wait times out, and returns whether it was applied. */
  private async reach(index: number): Promise<boolean> {
    let isLate = false;
    const timeout = sleep(PATIENCE_MS).then(() => (isLate = true));
    while (this.applied < index && !isLate) await Promise.race([this.progress.wait(), timeout]);
    return this.applied >= index;
  }

  private isDone(write: Write): boolean {
    return write.seq <= (this.sessions.get(write.client) ?? 0);
  }

  private async applyForever(): Promise<void> {
    for await (const msg of this.applyCh) {
      if ("snapshot" in msg) this.readSnapshot(msg.snapshot);
      else {
        if (msg.command !== null) this.execute(msg.command as Write);
        this.applied = msg.index;
        this.compact();
        this.lookAgainAfterSave();
      }
      this.progress.raise();
    }
  }

  private execute(write: Write): void {
    if (this.isDone(write)) return;
    const before = write.op === "append" ? (this.values.get(write.key) ?? "") : "";
    this.values.set(write.key, before + write.value);
    this.sessions.set(write.client, write.seq);
  }

  /** The entries that were just applied may not be on this server's disk yet. */
  private lookAgainAfterSave(): void {
    if (this.maxRaftState < 0) return;
    clearTimeout(this.secondLook);
    this.secondLook = setTimeout(() => this.compact(), SAVED_WITHIN_MS);
  }

  private compact(): void {
    if (this.maxRaftState < 0 || this.persister.raftStateSize() < this.maxRaftState) return;
    const state = { applied: this.applied, values: [...this.values], sessions: [...this.sessions] };
    this.raft.snapshot(this.applied, JSON.stringify(state));
  }

  private readSnapshot(snapshot: string): void {
    const state = JSON.parse(snapshot);
    this.applied = state.applied;
    this.values = new Map(state.values);
    this.sessions = new Map(state.sessions);
  }
}
