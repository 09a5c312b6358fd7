/** Your clerk for the single store: the client library that an application calls, and that sends RPCs to the server. */
import { todo, type Peer } from "raftlab";
import type { GetResult, PutResult, VersionedClerk } from "./protocol";
import type {} from "./store";

/** One client of the store. */
export class StoreClerk implements VersionedClerk {
  /** @param servers an array with one element: the server that runs your `Store` */
  constructor(protected readonly servers: readonly Peer[]) {}

  /** Returns the value and the version of `key`. Retries until the server replies. */
  async get(key: string): Promise<GetResult> {
    return todo("1a", "StoreClerk.get");
  }

  /** Writes `value` if `key` has the given version. Retries until the server replies. */
  async put(key: string, value: string, version: number): Promise<PutResult> {
    return todo("1a", "StoreClerk.put");
  }
}
