/** Your server for the replicated store. Clerks call its methods as `"ReplicatedStore.x"`. */
import { todo, type Peer, type Persister } from "raftlab";
import type { Raft } from "../raft";
import type { GetArgs, GetResult, PutArgs, PutReply, WrongLeader } from "./protocol";

/** One replica of the store. Build it on your `Rsm`. */
export class ReplicatedStore {
  /** The Raft that your `Rsm` uses. The tester calls its `getState`, and delivers RPCs for `"Raft.x"` to it. */
  readonly raft: Raft;

  /**
   * Creates a server that is new or restarted. Must return at once.
   * @param me the index of this server in `servers`
   * @param maxRaftState the limit for `persister.raftStateSize()`, in bytes. −1 means no limit
   */
  constructor(servers: readonly Peer[], me: number, persister: Persister, maxRaftState: number) {
    this.raft = todo("4b", "the constructor of ReplicatedStore");
  }

  /** RPC handler: works as in Lab 1A, if this server is the leader. */
  async get(args: GetArgs): Promise<GetResult | WrongLeader> {
    return todo("4b", "ReplicatedStore.get");
  }

  /** RPC handler: works as in Lab 1A, if this server is the leader. */
  async put(args: PutArgs): Promise<PutReply | WrongLeader> {
    return todo("4b", "ReplicatedStore.put");
  }

  /** Returns all keys, values and versions as a string, for your `Rsm`. */
  snapshot(): string {
    return todo("4c", "ReplicatedStore.snapshot");
  }

  /** Replaces all keys, values and versions with those in a snapshot, for your `Rsm`. */
  restore(snapshot: string): void {
    todo("4c", "ReplicatedStore.restore");
  }

  /** The tester no longer needs this server. This method isn't called when a server crashes. */
  kill(): void {
    todo("4b", "ReplicatedStore.kill");
  }
}

/** Gives `call` the argument and reply types of your methods. */
declare module "raftlab" {
  interface Callable {
    ReplicatedStore: ReplicatedStore;
  }
}
