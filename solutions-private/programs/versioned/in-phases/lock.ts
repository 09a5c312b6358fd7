/** A lock that first tries a put with the expected version, and reads only if the put is rejected. */
import { sleep } from "raftlab";
import type { VersionedClerk } from "./protocol";

export class Lock {
  private readonly id = crypto.randomUUID();
  /** The last version at which this client knows the lock to be free, or held by itself. */
  private version = 0;

  constructor(
    private readonly clerk: VersionedClerk,
    private readonly name: string,
  ) {}

  async acquire(): Promise<void> {
    while ((await this.clerk.put(this.name, this.id, this.version)) !== "OK") if (await this.isMineOrFree()) return;
    this.version++;
  }

  async release(): Promise<void> {
    await this.clerk.put(this.name, "", this.version++);
  }

  /** Waits until no other client holds the lock, and returns whether this one does. */
  private async isMineOrFree(): Promise<boolean> {
    for (;;) {
      const got = await this.clerk.get(this.name);
      const { value, version } = got.status === "OK" ? got : { value: "", version: 0 };
      this.version = version;
      if (value === "" || value === this.id) return value === this.id;
      await sleep(10 + 200 * Math.random());
    }
  }
}
