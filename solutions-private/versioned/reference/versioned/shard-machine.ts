/** The replicated state of a group: its shards and the progress of their moves. */
import type { GetArgs, PutArgs } from "./protocol";
import type { StateMachine } from "./rsm";
import { FIRST_GROUP, shardOf, SHARDS } from "./shards";
import type { FreezeReply, InstallArgs, MoveArgs, MoveReply, ShardData, Stale, WrongGroup } from "./shards";
import { Table } from "./table";

export type Request =
  | ({ op: "get" } & GetArgs)
  | ({ op: "put" } & PutArgs)
  | ({ op: "freeze" | "delete" } & MoveArgs)
  | ({ op: "install" } & InstallArgs);

/** A shard goes from absent to serving to frozen, and back to absent. */
interface Shard {
  state: "absent" | "serving" | "frozen";
  /** The highest configuration number in any request for this shard. It is kept after the data is deleted. */
  num: number;
  table: Table;
}

const WRONG_GROUP: WrongGroup = { status: "ErrWrongGroup" };
const STALE: Stale = { status: "ErrStale" };

export class ShardMachine implements StateMachine<Request, unknown> {
  private shards: Shard[];

  constructor(group: string) {
    const state = group === FIRST_GROUP ? "serving" : "absent";
    this.shards = Array.from({ length: SHARDS }, () => ({ state, num: 0, table: new Table() }));
  }

  execute(request: Request): unknown {
    switch (request.op) {
      case "get":
        return this.served(request.key)?.get(request) ?? WRONG_GROUP;
      case "put":
        return this.served(request.key)?.put(request) ?? WRONG_GROUP;
      case "freeze":
        return this.freeze(request);
      case "install":
        return this.install(request);
      case "delete":
        return this.delete(request);
    }
  }

  snapshot(): string {
    return JSON.stringify(this.shards.map(({ state, num, table }) => ({ state, num, data: table.rows() })));
  }

  restore(snapshot: string): void {
    const saved = JSON.parse(snapshot) as (Omit<Shard, "table"> & { data: ShardData })[];
    this.shards = saved.map(({ state, num, data }) => ({ state, num, table: new Table(data) }));
  }

  /** Returns the table of a key's shard, if this group serves it. */
  private served(key: string): Table | undefined {
    const { state, table } = this.shards[shardOf(key)];
    return state === "serving" ? table : undefined;
  }

  /** A repeated freeze gets the same data until the shard is deleted. */
  private freeze({ shard, num }: MoveArgs): FreezeReply {
    const held = this.shards[shard];
    if (num < held.num || held.state === "absent") return STALE;
    this.shards[shard] = { state: "frozen", num, table: held.table };
    return { status: "OK", data: held.table.rows() };
  }

  /** A repeated install changes nothing, because clerks may have written since the first one. */
  private install({ shard, num, data }: InstallArgs): MoveReply {
    const held = this.shards[shard];
    if (num < held.num) return STALE;
    if (num > held.num) this.shards[shard] = { state: "serving", num, table: new Table(data) };
    return { status: "OK" };
  }

  private delete({ shard, num }: MoveArgs): MoveReply {
    if (num < this.shards[shard].num) return STALE;
    this.shards[shard] = { state: "absent", num, table: new Table() };
    return { status: "OK" };
  }
}
