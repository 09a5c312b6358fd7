/** One replica of a group. Every request goes through the log, so all replicas make the same decisions. */
import type { Peer, Persister } from "raftlab";
import type { Raft } from "../raft";
import type { GetArgs, GetResult, PutArgs, PutReply, WrongLeader } from "./protocol";
import { Rsm } from "./rsm";
import { ShardMachine, type Request } from "./shard-machine";
import type { FreezeReply, InstallArgs, MoveArgs, MoveReply, WrongGroup } from "./shards";

export class ShardServer {
  readonly raft: Raft;
  private readonly machine: ShardMachine;
  private readonly rsm: Rsm<Request, unknown>;

  constructor(servers: readonly Peer[], me: number, persister: Persister, maxRaftState: number, group: string) {
    this.machine = new ShardMachine(group);
    this.rsm = new Rsm(servers, me, persister, maxRaftState, this.machine);
    this.raft = this.rsm.raft;
  }

  get(args: GetArgs): Promise<GetResult | WrongGroup | WrongLeader> {
    return this.submit({ op: "get", ...args });
  }

  put(args: PutArgs): Promise<PutReply | WrongGroup | WrongLeader> {
    return this.submit({ op: "put", ...args });
  }

  freezeShard(args: MoveArgs): Promise<FreezeReply | WrongLeader> {
    return this.submit({ op: "freeze", ...args });
  }

  installShard(args: InstallArgs): Promise<MoveReply | WrongLeader> {
    return this.submit({ op: "install", ...args });
  }

  deleteShard(args: MoveArgs): Promise<MoveReply | WrongLeader> {
    return this.submit({ op: "delete", ...args });
  }

  kill(): void {
    this.rsm.kill();
  }

  private async submit<Reply>(request: Request): Promise<Reply | WrongLeader> {
    const submitted = await this.rsm.submit(request);
    return submitted.status === "OK" ? (submitted.result as Reply) : submitted;
  }
}

declare module "raftlab" {
  interface Callable {
    ShardServer: ShardServer;
  }
}
