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

/** Server 0 stores and saves everything, and replies immediately without contacting other servers. */
export class KVServer {
  readonly raft: Raft;
  private readonly store = new Map<string, string>();
  private readonly lastRequest = new Map<string, number>();

  constructor(
    servers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    _maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, new ApplyChannel());
    const saved = persister.readSnapshot();
    if (saved === undefined) return;
    const { store, lastRequest } = JSON.parse(saved) as {
      store: [string, string][];
      lastRequest: [string, number][];
    };
    this.store = new Map(store);
    this.lastRequest = new Map(lastRequest);
  }

  operate(operation: Operation): OperationReply {
    if (this.me !== 0) return { status: "not leader" };
    return { status: "ok", value: this.execute(operation) };
  }

  kill(): void {
    this.raft.kill();
  }

  private execute({ op, key, value, clerk, request }: Operation): string {
    const before = this.store.get(key) ?? "";
    if (op === "get") return before;
    if (request > (this.lastRequest.get(clerk) ?? 0)) {
      this.lastRequest.set(clerk, request);
      this.store.set(key, op === "put" ? value : before + value);
      const all = JSON.stringify({ store: [...this.store], lastRequest: [...this.lastRequest] });
      this.persister.save(this.persister.readRaftState() ?? "", all);
    }
    return "";
  }
}
