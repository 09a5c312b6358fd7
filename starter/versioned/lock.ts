/** Your lock. It runs in a client, and keeps all shared state in the store. */
import { todo } from "raftlab";
import type { VersionedClerk } from "./protocol";

/** One client's handle on a named lock. */
export class Lock {
  /** @param name the lock's name, which is the same for all clients that compete for it */
  constructor(
    protected readonly clerk: VersionedClerk,
    protected readonly name: string,
  ) {}

  /** Waits until this client holds the lock. */
  async acquire(): Promise<void> {
    todo("1b", "Lock.acquire");
  }

  /** Releases the lock. This client must be holding it. */
  async release(): Promise<void> {
    todo("1b", "Lock.release");
  }
}
