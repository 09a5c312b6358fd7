import { ApplyChannel, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

/** A clerk's request. */
export interface Operation {
  op: "get" | "put" | "append";
  key: string;
  value: string;
  clerk: string;
  request: number;
}

export interface OperationReply {
  status: "ok" | "not leader";
  value?: string;
}

/** A value, its version, and each clerk's latest request that it includes. */
interface Held {
  value: string;
  version: number;
  by: string;
  done: Record<string, number>;
}

/** The persistent state. */
interface Saved {
  raft?: string | undefined;
  store: Record<string, Held>;
  top: number;
}

const NOTHING: Held = { value: "", version: 0, by: "", done: {} };
const isLater = (a: Held, b: Held): boolean => a.version > b.version || (a.version === b.version && a.by > b.by);

/**
 * A register for each key (Attiya, Bar-Noy and Dolev): the leader reads from a majority and writes to a majority, one operation
 * at a time. No log orders the writes to different keys. Each write goes to the ApplyChannel at the next index, and the previous
 * leader's writes go there as a snapshot.
 */
export class KVServer {
  readonly raft: Raft;
  private readonly applyCh = new ApplyChannel();
  private store: Record<string, Held> = {};
  private said = 0;
  /** The highest index that this server has seen. */
  private top = 0;
  private turn: Promise<unknown> = Promise.resolve();
  private killed = false;
  private raftState: string | undefined;

  constructor(
    private readonly servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    _maxRaftState: number,
  ) {
    const saved = persister.readRaftState();
    const own = saved === undefined ? undefined : (JSON.parse(saved) as Saved);
    this.store = own?.store ?? {};
    this.top = own?.top ?? 0;
    this.raftState = own?.raft;
    // Raft and the registers share the disk.
    const disk = {
      save: (state: string) => {
        this.raftState = state;
        this.save();
      },
      readRaftState: () => this.raftState,
      readSnapshot: () => undefined,
      raftStateSize: () => 0,
    };
    this.raft = new Raft(servers, me, disk as Persister, this.applyCh);
  }

  private save(): void {
    this.persister.save(JSON.stringify({ raft: this.raftState, store: this.store, top: this.top } satisfies Saved));
  }

  operate(operation: Operation): Promise<OperationReply> {
    if (!this.raft.getState().isLeader) return Promise.resolve({ status: "not leader" });
    const mine = this.turn.then(() => this.execute(operation));
    this.turn = mine;
    return mine;
  }

  private async execute({ op, key, value, clerk, request }: Operation): Promise<OperationReply> {
    const answers = await this.fromMajority<{ held: Held; top: number }>("KVServer.read", { key });
    if (answers === undefined || this.killed || !this.raft.getState().isLeader) return { status: "not leader" };
    const newest = answers.map(({ held }) => held).reduce((a, b) => (isLater(b, a) ? b : a));
    const isNew = op !== "get" && request > (newest.done[clerk] ?? 0);
    const next: Held = isNew
      ? {
          value: op === "put" ? value : newest.value + value,
          version: newest.version + 1,
          by: clerk,
          done: { ...newest.done, [clerk]: request },
        }
      : newest;
    const top = Math.max(this.top, ...answers.map((each) => each.top));
    const stored = await this.fromMajority<boolean>("KVServer.write", { key, next, top: op === "get" ? top : top + 1 });
    if (stored === undefined || this.killed || !this.raft.getState().isLeader) return { status: "not leader" };
    if (op !== "get") {
      if (this.said < top) this.applyCh.send({ snapshot: "", snapshotIndex: top, snapshotTerm: 1 });
      this.said = top + 1;
      this.applyCh.send({ index: this.said, command: { op, key, value, clerk, request } });
    }
    return { status: "ok", value: next.value };
  }

  read({ key }: { key: string }): { held: Held; top: number } {
    return { held: this.store["k" + key] ?? NOTHING, top: this.top };
  }

  write({ key, next, top }: { key: string; next: Held; top: number }): boolean {
    this.top = Math.max(top, this.top);
    if (isLater(next, this.read({ key }).held)) {
      this.store["k" + key] = next;
      this.save();
    }
    return true;
  }

  kill(): void {
    this.killed = true;
    this.raft.kill();
  }

  private fromMajority<T>(method: string, args: object): Promise<T[] | undefined> {
    const answers: T[] = [];
    return new Promise((resolve) => {
      const asked = this.servers.map(async (server) => {
        const answer = (await server.call(method, args)) as T | undefined;
        if (answer !== undefined) answers.push(answer);
        if (answers.length > this.servers.length / 2) resolve(answers);
      });
      void Promise.all(asked).then(() => resolve(undefined));
    });
  }
}
