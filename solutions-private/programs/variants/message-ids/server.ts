/** A key/value server with client sessions. Followers forward requests to the leader, and reads bypass the log. */
import { ApplyChannel, type ApplyMsg, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

const PATIENCE_MS = 1000;

/** A clerk numbers its operations, and a retry keeps its number. */
export type Request = { op: "get" | "put" | "append"; key: string; value: string; session: string; serial: number };
export type Reply = { ok: boolean; value?: string };

/** A handler that waits until an index is applied. */
type Waiter = { index: number; wake: () => void };
type Image = { applied: number; store: [string, string][]; sessions: [string, number][] };

const FAILED: Reply = { ok: false };

export class KVServer {
  readonly raft: Raft;
  private readonly applyCh = new ApplyChannel();
  private store = new Map<string, string>();
  /** For each session, the number of its last write. */
  private sessions = new Map<string, number>();
  private applied = 0;
  private readonly waiters = new Set<Waiter>();
  private noOp = { term: 0, index: 0 };
  private killed = false;

  constructor(
    private readonly servers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
    const snapshot = persister.readSnapshot();
    if (snapshot !== undefined) this.load(snapshot);
    void this.applyForever();
  }

  /** Handles a clerk's request, here or at the leader. */
  async request(request: Request): Promise<Reply> {
    const leader = this.raft.knownLeader();
    if (this.killed || leader === null) return FAILED;
    if (leader === this.me) return this.serve(request);
    const reply = await this.servers[leader].call<Reply>("KVServer.serve", request);
    return reply ?? FAILED;
  }

  /** Handles a request as the leader. It is never forwarded a second time. */
  async serve(request: Request): Promise<Reply> {
    if (this.killed || !this.raft.getState().isLeader) return FAILED;
    return request.op === "get" ? this.read(request.key) : this.write(request);
  }

  kill(): void {
    this.killed = true;
    this.raft.kill();
  }

  private async write(request: Request): Promise<Reply> {
    if (this.isDone(request)) return { ok: true };
    const { index, isLeader } = this.raft.start(request);
    if (!isLeader) return FAILED;
    await this.untilApplied(index);
    return { ok: this.isDone(request) };
  }

  private async read(key: string): Promise<Reply> {
    if (!this.raft.hasCommittedInTerm()) await this.commitNoOp();
    const index = await this.raft.readIndex();
    if (index === undefined) return FAILED;
    await this.untilApplied(index);
    return this.applied >= index ? { ok: true, value: this.store.get(key) ?? "" } : FAILED;
  }

  /** A new leader learns the commit index by committing one no-op in its term. */
  private async commitNoOp(): Promise<void> {
    if (this.noOp.term !== this.raft.getState().term) this.noOp = this.raft.start(null);
    await this.untilApplied(this.noOp.index);
  }

  /** Resolves when the index is applied, or on a timeout. */
  private untilApplied(index: number): Promise<void> {
    if (this.applied >= index) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = () => {
        clearTimeout(timer);
        this.waiters.delete(waiter);
        resolve();
      };
      const waiter = { index, wake };
      const timer = setTimeout(wake, PATIENCE_MS);
      this.waiters.add(waiter);
    });
  }

  private isDone({ session, serial }: Request): boolean {
    return serial <= (this.sessions.get(session) ?? 0);
  }

  private async applyForever(): Promise<void> {
    for await (const message of this.applyCh) {
      if (this.killed) return;
      this.apply(message);
      for (const waiter of this.waiters) if (waiter.index <= this.applied) waiter.wake();
    }
  }

  private apply(message: ApplyMsg): void {
    if ("snapshot" in message) return this.load(message.snapshot);
    if (message.command !== null) this.execute(message.command as Request);
    this.applied = message.index;
    const tooLong = this.maxRaftState >= 0 && this.persister.raftStateSize() >= this.maxRaftState;
    if (tooLong) this.raft.snapshot(this.applied, this.dump());
  }

  private execute(request: Request): void {
    if (this.isDone(request)) return;
    const before = request.op === "append" ? (this.store.get(request.key) ?? "") : "";
    this.store.set(request.key, before + request.value);
    this.sessions.set(request.session, request.serial);
  }

  private dump(): string {
    const image: Image = { applied: this.applied, store: [...this.store], sessions: [...this.sessions] };
    return JSON.stringify(image);
  }

  private load(snapshot: string): void {
    const image: Image = JSON.parse(snapshot);
    this.applied = image.applied;
    this.store = new Map(image.store);
    this.sessions = new Map(image.sessions);
  }
}
