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

/**
 * Elects a leader with Raft, but doesn't use its log. The leader updates its memory, sends the update to the others, and replies
 * once a majority has acknowledged it.
 */
export class KVServer {
  readonly raft: Raft;
  private readonly store = new Map<string, string>();
  private readonly lastRequest = new Map<string, number>();

  constructor(
    private readonly servers: readonly Peer[],
    private readonly me: number,
    persister: Persister,
    _maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, new ApplyChannel());
  }

  /** RPC handler for clerks. */
  async operate(operation: Operation): Promise<OperationReply> {
    if (!this.raft.getState().isLeader) return { status: "not leader" };
    const value = this.execute(operation);
    if (!(await this.isHeldByMajority(operation))) return { status: "not leader" };
    return { status: "ok", value };
  }

  /** RPC handler for the leader's updates. */
  copy(operation: Operation): boolean {
    this.execute(operation);
    return true;
  }

  kill(): void {
    this.raft.kill();
  }

  private isHeldByMajority(operation: Operation): Promise<boolean> {
    let have = 1;
    const isEnough = (): boolean => have > this.servers.length / 2;
    return new Promise((resolve) => {
      if (isEnough()) resolve(true);
      const asked = this.servers.map(async (server, id) => {
        if (id === this.me) return;
        if ((await server.call("KVServer.copy", operation)) === true) have++;
        if (isEnough()) resolve(true);
      });
      void Promise.all(asked).then(() => resolve(isEnough()));
    });
  }

  private execute({ op, key, value, clerk, request }: Operation): string {
    const before = this.store.get(key) ?? "";
    if (op === "get") return before;
    if (request > (this.lastRequest.get(clerk) ?? 0)) {
      this.lastRequest.set(clerk, request);
      this.store.set(key, op === "put" ? value : before + value);
    }
    return "";
  }
}
