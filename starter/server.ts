/**
 * Your fault-tolerant key/value server, built on your Raft. Clerks (client.ts) call its methods as `"KVServer.x"`.
 *
 * The handlers below are only a suggestion. You choose their names, arguments and replies, for your server and clerk.
 */
import { ApplyChannel, todo, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

/** Arguments of {@link KVServer.get}. */
export interface GetArgs {
  key: string;
}

/** Reply of {@link KVServer.get}. */
export interface GetReply {
  value: string;
}

/** Arguments of {@link KVServer.putAppend}. */
export interface PutAppendArgs {
  op: "put" | "append";
  key: string;
  value: string;
}

/** Reply of {@link KVServer.putAppend}. */
export type PutAppendReply = Record<string, never>;

/** One replica of the key/value service. */
export class KVServer {
  /** This server's Raft. The tester calls its `getState`, and delivers RPCs for `"Raft.x"` to it. */
  readonly raft: Raft;
  /** Delivers the committed commands, in order: `for await (const msg of this.applyCh)`. */
  protected readonly applyCh = new ApplyChannel();

  /**
   * Creates a server that is new or restarted. Must return at once.
   * @param servers all servers, in the same order on every server
   * @param me the index of this server in `servers`
   * @param persister stores the state that must survive a crash. Raft shares it, and saves your snapshots in it
   * @param maxRaftState the limit for `persister.raftStateSize()` in Lab 3B, in bytes. −1 means no limit
   */
  constructor(
    servers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
    const snapshot = persister.readSnapshot();
    if (snapshot !== undefined) this.readSnapshot(snapshot);

    todo("3a", "the constructor of KVServer");
  }

  /** RPC handler: returns the value of a key, or `""` if the key was never written. */
  async get(args: GetArgs): Promise<GetReply> {
    return todo("3a", "KVServer.get");
  }

  /** RPC handler: sets a key, or appends to its value. If the key was never written, an append acts like a put. */
  async putAppend(args: PutAppendArgs): Promise<PutAppendReply> {
    return todo("3a", "KVServer.putAppend");
  }

  /** Returns everything that this server needs after a restart, as a string for `raft.snapshot`. */
  protected makeSnapshot(): string {
    return todo("3b", "KVServer.makeSnapshot");
  }

  /** Restores the state from a string that {@link makeSnapshot} returned. */
  protected readSnapshot(snapshot: string): void {
    todo("3b", "KVServer.readSnapshot");
  }

  /** The tester no longer needs this server. This method isn't called when a server crashes. */
  kill(): void {
    this.raft.kill();
    todo("3a", "KVServer.kill");
  }
}

/** Gives `peers[i].call` the argument and reply types of your methods. */
declare module "raftlab" {
  interface Callable {
    KVServer: KVServer;
  }
}
