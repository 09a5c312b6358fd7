/** Your clerk: the client library that an application calls to use the key/value service. */
import { todo, type Peer } from "raftlab";

/** One client of the service. It runs at most one operation at a time. */
export class Clerk {
  // What must a clerk remember, and what must the servers know about it?

  /** @param servers all servers, in the same order that the servers use. Any of them may be the leader. */
  constructor(protected readonly servers: readonly Peer[]) {}

  /** Returns the value of `key`, or `""` if it was never written. Retries until it succeeds. */
  async get(key: string): Promise<string> {
    return todo("3a", "Clerk.get");
  }

  /** Sets `key` to `value`. Retries until it succeeds, and takes effect exactly once. */
  async put(key: string, value: string): Promise<void> {
    todo("3a", "Clerk.put");
  }

  /** Appends `value` to the value of `key`. Retries until it succeeds, and takes effect exactly once. */
  async append(key: string, value: string): Promise<void> {
    todo("3a", "Clerk.append");
  }
}
