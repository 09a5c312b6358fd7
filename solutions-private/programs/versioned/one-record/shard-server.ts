/** A server with one map for all keys. If a reply can no longer change, the leader answers from its applied state. */
import type { Peer, Persister } from "raftlab";
import type { Raft } from "../raft";
import type { GetArgs, GetResult, PutArgs, PutReply, WrongLeader } from "./protocol";
import { Rsm } from "./rsm";
import { FIRST_GROUP, shardOf, SHARDS } from "./shards";
import type { FreezeReply, InstallArgs, MoveArgs, MoveReply, WrongGroup } from "./shards";

type Request = ["get", GetArgs] | ["put", PutArgs] | ["freeze" | "delete", MoveArgs] | ["install", InstallArgs];

/** The steps for a configuration rank as 3·num (install), 3·num + 1 (freeze) and 3·num + 2 (delete). */
const RANK = { install: 0, freeze: 1, delete: 2 };

export class ShardServer {
  readonly raft: Raft;
  private readonly rsm: Rsm<Request, unknown>;
  private cells = new Map<string, [value: string, version: number]>();
  private ranks: number[];

  constructor(servers: readonly Peer[], me: number, persister: Persister, maxRaftState: number, group: string) {
    this.ranks = new Array<number>(SHARDS).fill(group === FIRST_GROUP ? RANK.install : RANK.delete);
    this.rsm = new Rsm<Request, unknown>(servers, me, persister, maxRaftState, {
      execute: (request) => this.execute(request),
      snapshot: () => JSON.stringify([this.ranks, [...this.cells]]),
      restore: (text) => {
        const [ranks, cells] = JSON.parse(text) as [number[], [string, [string, number]][]];
        [this.ranks, this.cells] = [ranks, new Map(cells)];
      },
    });
    this.raft = this.rsm.raft;
  }

  get(args: GetArgs): Promise<GetResult | WrongGroup | WrongLeader> {
    return this.submit(["get", args]);
  }

  put(args: PutArgs): Promise<PutReply | WrongGroup | WrongLeader> {
    return this.submit(["put", args]);
  }

  freezeShard(args: MoveArgs): Promise<FreezeReply | WrongLeader> {
    return this.submit(["freeze", args]);
  }

  installShard(args: InstallArgs): Promise<MoveReply | WrongLeader> {
    return this.submit(["install", args]);
  }

  deleteShard(args: MoveArgs): Promise<MoveReply | WrongLeader> {
    return this.submit(["delete", args]);
  }

  kill(): void {
    this.rsm.kill();
  }

  private async submit<Reply>(request: Request): Promise<Reply | WrongLeader> {
    const [, args] = request;
    if ("num" in args && args.num < Math.floor(this.ranks[args.shard] / 3)) return { status: "ErrStale" } as Reply;
    const submitted = await this.rsm.submit(request);
    return submitted.status === "OK" ? (submitted.result as Reply) : submitted;
  }

  private execute(request: Request): unknown {
    if (request[0] === "get" || request[0] === "put") return this.onKey(request[1]);
    const [verb, { shard, num }] = request;
    const [rank, before] = [3 * num + RANK[verb], this.ranks[shard]];
    if (rank < before) return { status: "ErrStale" };
    this.ranks[shard] = rank;
    const own = [...this.cells].filter(([key]) => shardOf(key) === shard);
    if (verb === "freeze")
      return { status: "OK", data: own.map(([key, [value, version]]) => ({ key, value, version })).reverse() };
    if (rank === before) return { status: "OK" };
    for (const [key] of own) this.cells.delete(key);
    if (request[0] === "install")
      for (const { key, value, version } of request[1].data) this.cells.set(key, [value, version]);
    return { status: "OK" };
  }

  private onKey(args: GetArgs | PutArgs): GetResult | PutReply | WrongGroup {
    if (this.ranks[shardOf(args.key)] % 3 !== RANK.install) return { status: "ErrWrongGroup" };
    const [value, version] = this.cells.get(args.key) ?? ["", 0];
    if (!("version" in args)) return version === 0 ? { status: "ErrNoKey" } : { status: "OK", value, version };
    if (args.version !== version) return { status: version === 0 ? "ErrNoKey" : "ErrVersion" };
    this.cells.set(args.key, [args.value, version + 1]);
    return { status: "OK" };
  }
}

declare module "raftlab" {
  interface Callable {
    ShardServer: ShardServer;
  }
}
