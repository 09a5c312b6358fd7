/** A lock in one key of a versioned store. The value is the id of the holder. */
import { sleep } from "raftlab";
import type { VersionedClerk } from "./protocol";

const FREE = "";

/** The polling interval for a lock that another client holds. */
const LOOK_MS = 50;

export class Lock {
  private readonly id = crypto.randomUUID();
  /** The version of the key while this client holds the lock. */
  private heldVersion = 0;

  constructor(
    private readonly clerk: VersionedClerk,
    private readonly name: string,
  ) {}

  /** Only a read decides who holds the lock, so the put's result doesn't matter, even if it is ErrMaybe. */
  async acquire(): Promise<void> {
    for (;;) {
      const { value, version } = await this.read();
      this.heldVersion = version;
      if (value === this.id) return;
      if (value === FREE) await this.clerk.put(this.name, this.id, version);
      else await sleep(LOOK_MS);
    }
  }

  /** Only the holder writes a held lock, so ErrMaybe means that an earlier attempt has freed it. */
  async release(): Promise<void> {
    await this.clerk.put(this.name, FREE, this.heldVersion);
  }

  private async read(): Promise<{ value: string; version: number }> {
    const result = await this.clerk.get(this.name);
    return result.status === "OK" ? result : { value: FREE, version: 0 };
  }
}
