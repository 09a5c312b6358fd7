/** A clerk that numbers its operations, and tries the servers in turn. */
import { sleep, type Peer } from "raftlab";
import type { Op } from "./server";

export class Clerk {
  private readonly client = crypto.randomUUID().slice(0, 13);
  private seq = 0;
  private leader = 0;

  constructor(private readonly servers: readonly Peer[]) {}

  get(key: string): Promise<string> {
    return this.send("get", key, "");
  }

  async put(key: string, value: string): Promise<void> {
    await this.send("put", key, value);
  }

  async append(key: string, value: string): Promise<void> {
    await this.send("append", key, value);
  }

  private async send(kind: Op["kind"], key: string, value: string): Promise<string> {
    const op: Op = { kind, key, value, client: this.client, seq: ++this.seq };
    for (let tries = 1; ; tries++) {
      const reply = await this.servers[this.leader].call<string | null>("KVServer.request", op);
      if (typeof reply === "string") return reply;
      this.leader = (this.leader + 1) % this.servers.length;
      if (tries % this.servers.length === 0) await sleep(50);
    }
  }
}
