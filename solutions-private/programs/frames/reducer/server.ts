import { ApplyChannel, type Peer, type Persister } from "raftlab";
import { empty, freeze, onEntry, onImage, onSubmit, onTick, type Kv, type KvStep, type Op, type Res } from "./kv";
import { Raft } from "./raft";

export class KVServer {
  readonly raft: Raft;
  protected readonly applyCh = new ApplyChannel();
  private kv: Kv = empty;
  private tickets = 0;
  private readonly lines = new Map<number, (res: Res) => void>();
  private readonly clock: number;

  constructor(
    servers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
    const blob = persister.readSnapshot();
    if (blob !== undefined) this.run(onImage(this.kv, blob));
    this.clock = setInterval(() => this.run(onTick(this.kv)), 100);
    void this.drain();
  }

  async submit(op: Op): Promise<Res> {
    const { index, isLeader } = this.raft.start(op);
    if (!isLeader) return { ok: false };
    const ticket = ++this.tickets;
    this.run(onSubmit(this.kv, ticket, index, op));
    return new Promise<Res>((resolve) => this.lines.set(ticket, resolve));
  }

  kill(): void {
    this.raft.kill();
    clearInterval(this.clock);
  }

  private async drain(): Promise<void> {
    for await (const msg of this.applyCh) {
      if ("snapshot" in msg) {
        this.run(onImage(this.kv, msg.snapshot));
        continue;
      }
      this.run(onEntry(this.kv, msg.index, msg.command as Op));
      if (this.maxRaftState !== -1 && this.persister.raftStateSize() >= this.maxRaftState) {
        this.raft.snapshot(this.kv.upto, freeze(this.kv));
      }
    }
  }

  private run([kv, replies]: KvStep): void {
    this.kv = kv;
    for (const { ticket, res } of replies) {
      this.lines.get(ticket)?.(res);
      this.lines.delete(ticket);
    }
  }
}

declare module "raftlab" {
  interface Callable {
    KVServer: KVServer;
  }
}
