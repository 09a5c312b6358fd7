/** A clerk that numbers its writes, and tries the servers in turn until one succeeds. */
import { sleep, type Peer } from "raftlab";
import type { Reply, Write } from "./server";

const RETRY_MS = 50;

export class Clerk {
  private readonly id = crypto.randomUUID().slice(0, 13);
  private seq = 0;
  private leader = 0;

  constructor(private readonly servers: readonly Peer[]) {}

  async get(key: string): Promise<string> {
    return (await this.request("KVServer.get", { key })).value ?? "";
  }

  put(key: string, value: string): Promise<void> {
    return this.write("put", key, value);
  }

  append(key: string, value: string): Promise<void> {
    return this.write("append", key, value);
  }

  private async write(op: Write["op"], key: string, value: string): Promise<void> {
    await this.request("KVServer.putAppend", { op, key, value, clerk: this.id, seq: ++this.seq });
  }

  private async request(method: string, args: object): Promise<Reply> {
    for (let tries = 1; ; tries++) {
      const reply = await this.servers[this.leader].call<Reply>(method, args);
      if (reply?.ok) return reply;
      this.leader = (this.leader + 1) % this.servers.length;
      if (tries % this.servers.length === 0) await sleep(RETRY_MS);
    }
  }
}
