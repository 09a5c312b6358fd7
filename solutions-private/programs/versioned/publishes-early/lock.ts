/** A lock that is held while its version is odd. A waiting client backs off for up to a second. */
import { sleep } from "raftlab";
import type { VersionedClerk } from "./protocol";

export class Lock {
  private version = 0;

  constructor(
    private readonly clerk: VersionedClerk,
    private readonly name: string,
  ) {}

  async acquire(): Promise<void> {
    const token = crypto.randomUUID();
    for (let pauseMs = 20; ; pauseMs = Math.min(1_000, 2 * pauseMs)) {
      const got = await this.clerk.get(this.name);
      this.version = got.status === "OK" ? got.version : 0;
      if (got.status === "OK" && got.value === token) return;
      if (this.version % 2 === 0 && (await this.clerk.put(this.name, token, this.version++)) === "OK") return;
      await sleep(pauseMs);
    }
  }

  async release(): Promise<void> {
    await this.clerk.put(this.name, "free", this.version);
  }
}
