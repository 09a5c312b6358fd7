/** A fair lock: its key stores a queue of clients, and the first one holds the lock. */
import { sleep } from "raftlab";
import type { VersionedClerk } from "./protocol";

export class Lock {
  private readonly id = crypto.randomUUID();
  private readonly key: string;

  constructor(
    private readonly clerk: VersionedClerk,
    name: string,
  ) {
    this.key = `queue of ${name}`;
  }

  async acquire(): Promise<void> {
    for (;;) {
      const [queue, version] = await this.read();
      if (queue[0] === this.id) return;
      if (queue.includes(this.id)) await sleep(30 * queue.indexOf(this.id));
      else await this.clerk.put(this.key, JSON.stringify([...queue, this.id]), version);
    }
  }

  async release(): Promise<void> {
    for (;;) {
      const [queue, version] = await this.read();
      if (queue[0] !== this.id || (await this.clerk.put(this.key, JSON.stringify(queue.slice(1)), version)) === "OK")
        return;
    }
  }

  private async read(): Promise<[string[], number]> {
    const got = await this.clerk.get(this.key);
    return got.status === "OK" ? [JSON.parse(got.value) as string[], got.version] : [[], 0];
  }
}
