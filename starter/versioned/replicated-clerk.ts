/** Your clerk for the replicated store: the client library that an application calls, and that finds the leader. */
import { todo, type Peer } from "raftlab";
import type { GetResult, PutResult, VersionedClerk } from "./protocol";
import type {} from "./replicated-store";

/** One client of the replicated store. */
export class ReplicatedClerk implements VersionedClerk {
  /** @param servers the servers that run your `ReplicatedStore` */
  constructor(protected readonly servers: readonly Peer[]) {}

  /** Returns the value and the version of `key`. Retries until a leader replies. */
  async get(key: string): Promise<GetResult> {
    return todo("4b", "ReplicatedClerk.get");
  }

  /** Writes `value` if `key` has the given version. Retries until a leader replies. */
  async put(key: string, value: string, version: number): Promise<PutResult> {
    return todo("4b", "ReplicatedClerk.put");
  }
}
