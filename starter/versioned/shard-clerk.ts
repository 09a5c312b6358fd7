/** Your clerk for the sharded store: the client library that finds the group that owns a key, and sends it the request. */
import { todo, type Connect, type Peer } from "raftlab";
import type { GetResult, PutResult, VersionedClerk } from "./protocol";
import type {} from "./shard-server";

/** One client of the sharded store. It runs at most one operation at a time. */
export class ShardClerk implements VersionedClerk {
  /**
   * @param store an array with one element: the `Store` that holds the configuration. Pass it to a `StoreClerk`
   * @param connect returns the server with a given name, as listed in a configuration
   */
  constructor(
    store: readonly Peer[],
    protected readonly connect: Connect,
  ) {}

  /** Returns the value and the version of `key`. Retries until it has a result. */
  async get(key: string): Promise<GetResult> {
    return todo("5a", "ShardClerk.get");
  }

  /** Writes `value` if `key` has the given version. Retries until it has a result. */
  async put(key: string, value: string, version: number): Promise<PutResult> {
    return todo("5a", "ShardClerk.put");
  }
}
