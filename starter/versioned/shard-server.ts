/** Your server for one shard group. Clerks and controllers call its methods as `"ShardServer.x"`. */
import { todo, type Peer, type Persister } from "raftlab";
import type { Raft } from "../raft";
import type { GetArgs, GetResult, PutArgs, PutReply, WrongLeader } from "./protocol";
import type { FreezeReply, InstallArgs, MoveArgs, MoveReply, WrongGroup } from "./shards";

/** One replica of a group. Build it on your `Rsm`. */
export class ShardServer {
  /** The Raft that your `Rsm` uses. The tester calls its `getState`, and delivers RPCs for `"Raft.x"` to it. */
  readonly raft: Raft;

  /**
   * Creates a server that is new or restarted. Must return at once.
   * @param servers the servers of this group
   * @param me the index of this server in `servers`
   * @param maxRaftState the limit for `persister.raftStateSize()`, in bytes. −1 means no limit
   * @param group the name of this group, such as `"G2"`
   */
  constructor(servers: readonly Peer[], me: number, persister: Persister, maxRaftState: number, group: string) {
    this.raft = todo("5a", "the constructor of ShardServer");
  }

  /** RPC handler: works as in Lab 4B, if this group serves the key's shard. */
  async get(args: GetArgs): Promise<GetResult | WrongGroup | WrongLeader> {
    return todo("5a", "ShardServer.get");
  }

  /** RPC handler: works as in Lab 4B, if this group serves the key's shard. */
  async put(args: PutArgs): Promise<PutReply | WrongGroup | WrongLeader> {
    return todo("5a", "ShardServer.put");
  }

  /** RPC handler: stops serving a shard, and returns its data. */
  async freezeShard(args: MoveArgs): Promise<FreezeReply | WrongLeader> {
    return todo("5a", "ShardServer.freezeShard");
  }

  /** RPC handler: stores the data of a shard, and starts serving it. */
  async installShard(args: InstallArgs): Promise<MoveReply | WrongLeader> {
    return todo("5a", "ShardServer.installShard");
  }

  /** RPC handler: deletes the data of a frozen shard. */
  async deleteShard(args: MoveArgs): Promise<MoveReply | WrongLeader> {
    return todo("5a", "ShardServer.deleteShard");
  }

  /** The tester no longer needs this server. This method isn't called when a server crashes. */
  kill(): void {
    todo("5a", "ShardServer.kill");
  }
}

/** Gives `call` the argument and reply types of your methods. */
declare module "raftlab" {
  interface Callable {
    ShardServer: ShardServer;
  }
}
