/** A key/value server. Reads bypass the log if Raft can provide a read index. */
import { ApplyChannel, type Peer, type Persister } from "raftlab";
import { Raft, within } from "./raft";

const WAIT_MS = 800;

export type Op = { kind: "get" | "put" | "append"; key: string; value: string; client: string; seq: number };
type Image = { applied: number; values: [string, string][]; sessions: [string, number][] };

export class KVServer {
  readonly raft: Raft;
  private values = new Map<string, string>();
  private sessions = new Map<string, number>();
  private applied = 0;
  private readonly waiters = new Map<() => void, number>();

  constructor(
    servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
  ) {
    const channel = new ApplyChannel();
    this.raft = new Raft(servers, me, persister, channel);
    const snapshot = persister.readSnapshot();
    if (snapshot !== undefined) this.load(snapshot);
    void this.applyAll(channel);
  }

  /** Returns null if the clerk should try another server. */
  async request(op: Op): Promise<string | null> {
    const index = op.kind === "get" ? await this.raft.readIndex() : undefined;
    if (!(await (index === undefined ? this.propose(op) : this.reach(index)))) return null;
    return op.kind === "get" ? (this.values.get(op.key) ?? "") : "";
  }

  kill(): void {
    this.raft.kill();
  }

  private async propose(op: Op): Promise<boolean> {
    const { index, isLeader } = this.raft.start(op);
    return isLeader && (await this.reach(index)) && this.isDone(op);
  }

  private async reach(index: number): Promise<boolean> {
    if (this.applied < index) await within(WAIT_MS, new Promise<void>((wake) => this.waiters.set(wake, index)));
    return this.applied >= index;
  }

  private isDone(op: Op): boolean {
    return op.seq <= (this.sessions.get(op.client) ?? 0);
  }

  private async applyAll(channel: ApplyChannel): Promise<void> {
    for await (const msg of channel) {
      if ("snapshot" in msg) this.load(msg.snapshot);
      else this.execute(msg.index, msg.command as Op);
      for (const [wake, index] of this.waiters) if (index <= this.applied && this.waiters.delete(wake)) wake();
      if (this.maxRaftState >= 0 && this.persister.raftStateSize() >= this.maxRaftState) this.takeSnapshot();
    }
  }

  private execute(index: number, op: Op): void {
    this.applied = index;
    if (this.isDone(op)) return;
    this.sessions.set(op.client, op.seq);
    if (op.kind === "put") this.values.set(op.key, op.value);
    if (op.kind === "append") this.values.set(op.key, (this.values.get(op.key) ?? "") + op.value);
  }

  private takeSnapshot(): void {
    const image: Image = { applied: this.applied, values: [...this.values], sessions: [...this.sessions] };
    this.raft.snapshot(this.applied, JSON.stringify(image));
  }

  private load(snapshot: string): void {
    const image = JSON.parse(snapshot) as Image;
    this.applied = image.applied;
    this.values = new Map(image.values);
    this.sessions = new Map(image.sessions);
  }
}
