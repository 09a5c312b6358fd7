import { ApplyChannel, sleep, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

const DEBUG = false;

export interface GetArgs {
  key: string;
  clientId: number;
  seq: number;
}

export interface GetReply {
  err: string;
  value: string;
}

export interface PutAppendArgs {
  op: "put" | "append";
  key: string;
  value: string;
  clientId: number;
  seq: number;
}

export interface PutAppendReply {
  err: string;
}

type Op = { op: string; key: string; value: string; clientId: number; seq: number };

export class KVServer {
  readonly raft: Raft;
  protected readonly applyCh = new ApplyChannel();
  db = new Map<string, string>();
  lastSeq = new Map<number, number>();
  dead = false;

  constructor(
    servers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
    const snapshot = persister.readSnapshot();
    if (snapshot !== undefined) this.readSnapshot(snapshot);
    this.applyLoop();
  }

  async get(args: GetArgs): Promise<GetReply> {
    const op: Op = { op: "get", key: args.key, value: "", clientId: args.clientId, seq: args.seq };
    const res = this.raft.start(op);
    if (!res.isLeader) return { err: "ErrWrongLeader", value: "" };

    const deadline = Date.now() + 700;
    while (!this.dead && Date.now() < deadline) {
      if ((this.lastSeq.get(args.clientId) ?? 0) >= args.seq) {
        return { err: "OK", value: this.db.get(args.key) ?? "" };
      }
      if (this.raft.getState().term !== res.term) return { err: "ErrWrongLeader", value: "" };
      await sleep(5);
    }
    return { err: "ErrTimeout", value: "" };
  }

  async putAppend(args: PutAppendArgs): Promise<PutAppendReply> {
    const op: Op = { op: args.op, key: args.key, value: args.value, clientId: args.clientId, seq: args.seq };
    const res = this.raft.start(op);
    if (!res.isLeader) return { err: "ErrWrongLeader" };

    const deadline = Date.now() + 700;
    while (!this.dead && Date.now() < deadline) {
      const done = this.lastSeq.get(args.clientId) ?? 0;
      if (done >= args.seq) return { err: "OK" };
      if (this.raft.getState().term !== res.term) return { err: "ErrWrongLeader" };
      await sleep(5);
    }
    return { err: "ErrTimeout" };
  }

  async applyLoop(): Promise<void> {
    for await (const msg of this.applyCh) {
      if (this.dead) return;
      if ("snapshot" in msg) {
        this.readSnapshot(msg.snapshot);
        continue;
      }

      const op = msg.command as Op;
      if (DEBUG) console.log(`[KV${this.me}] apply ${msg.index}: ${JSON.stringify(op)}`);
      const last = this.lastSeq.get(op.clientId) ?? 0;
      if (op.seq > last) {
        if (op.op === "put") {
          this.db.set(op.key, op.value);
        } else if (op.op === "append") {
          this.db.set(op.key, (this.db.get(op.key) ?? "") + op.value);
        }
        this.lastSeq.set(op.clientId, op.seq);
      }

      if (this.maxRaftState !== -1 && this.persister.raftStateSize() > this.maxRaftState) {
        this.raft.snapshot(msg.index, this.makeSnapshot());
      }
    }
  }

  protected makeSnapshot(): string {
    return JSON.stringify({ db: Array.from(this.db), lastSeq: Array.from(this.lastSeq) });
  }

  protected readSnapshot(snapshot: string): void {
    const data = JSON.parse(snapshot);
    this.db = new Map(data.db);
    this.lastSeq = new Map(data.lastSeq);
  }

  kill(): void {
    this.raft.kill();
    this.dead = true;
  }
}

declare module "raftlab" {
  interface Callable {
    KVServer: KVServer;
  }
}
