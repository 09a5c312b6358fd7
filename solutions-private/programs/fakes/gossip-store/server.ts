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

/** A value and the time of its write. The later write wins. */
interface Versioned {
  value: string;
  atMs: number;
}

/**
 * A leaderless store. Any server handles an operation: it reads from a majority, writes the newer version to a majority, and
 * replies. If two writes are concurrent, the later one wins and the other is lost.
 */
export class KVServer {
  readonly raft: Raft;
  private readonly store = new Map<string, Versioned>();
  private readonly lastRequest = new Map<string, number>();

  constructor(
    private readonly servers: readonly Peer[],
    me: number,
    persister: Persister,
    _maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, new ApplyChannel());
  }

  async operate({ op, key, value, clerk, request }: Operation): Promise<OperationReply> {
    const held = await this.fromMajority<Versioned>("KVServer.read", { key });
    if (held === undefined) return { status: "not leader" };
    const newest = held.reduce((a, b) => (b.atMs > a.atMs ? b : a));
    const isNew = op !== "get" && request > (this.lastRequest.get(clerk) ?? 0);
    if (isNew) this.lastRequest.set(clerk, request);
    const next = isNew ? { value: op === "put" ? value : newest.value + value, atMs: Date.now() } : newest;
    const stored = await this.fromMajority<boolean>("KVServer.write", { key, ...next });
    return stored === undefined ? { status: "not leader" } : { status: "ok", value: next.value };
  }

  read({ key }: { key: string }): Versioned {
    return this.store.get(key) ?? { value: "", atMs: 0 };
  }

  write({ key, value, atMs }: Versioned & { key: string }): boolean {
    if (atMs >= this.read({ key }).atMs) this.store.set(key, { value, atMs });
    return true;
  }

  kill(): void {
    this.raft.kill();
  }

  /** Returns the replies of the first majority, or `undefined` if no majority replies. */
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
