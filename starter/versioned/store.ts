/** Your store: one server with a value and a version for each key. Clerks call its methods as `"Store.x"`. */
import { todo } from "raftlab";
import type { GetArgs, GetResult, PutArgs, PutReply } from "./protocol";

/** The store's server. It never crashes, and it keeps no state about clerks. */
export class Store {
  /** RPC handler: returns the value and the version of a key. */
  get(args: GetArgs): GetResult {
    return todo("1a", "Store.get");
  }

  /** RPC handler: writes the value if the key has the given version. */
  put(args: PutArgs): PutReply {
    return todo("1a", "Store.put");
  }
}

/** Gives `call` the argument and reply types of your methods. */
declare module "raftlab" {
  interface Callable {
    Store: Store;
  }
}
