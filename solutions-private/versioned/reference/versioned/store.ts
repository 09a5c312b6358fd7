/** One server with a value and a version for each key. */
import type { GetArgs, GetResult, PutArgs, PutReply } from "./protocol";
import { Table } from "./table";

/** The store keeps no state per clerk. A put happens at most once, because its version matches only once. */
export class Store {
  private readonly table = new Table();

  get(args: GetArgs): GetResult {
    return this.table.get(args);
  }

  put(args: PutArgs): PutReply {
    return this.table.put(args);
  }
}

declare module "raftlab" {
  interface Callable {
    Store: Store;
  }
}
