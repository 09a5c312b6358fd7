/** A clerk that numbers its writes, and tries the servers in turn. */
import { sleep, type Peer } from "raftlab";
import type { Answer, Write } from "./server";

const PAUSE_MS = 50;

export class Clerk {
  private readonly id = crypto.randomUUID().slice(-12);
  private seq = 0;
  private leader = 0;

  constructor(private readonly servers: readonly Peer[]) {}

  get(key: string): Promise<string> {
    return this.ask("KVServer.get", { key });
  }

  put(key: string, value: string): Promise<void> {
    return this.write("put", key, value);
  }

  append(key: string, value: string): Promise<void> {
    return this.write("append", key, value);
  }

  private async write(op: Write["op"], key: string, value: string): Promise<void> {
    await this.ask("KVServer.write", { op, key, value, client: this.id, seq: ++this.seq });
  }

  private async ask(method: string, args: Write | { key: string }): Promise<string> {
    for (let tries = 1; ; tries++) {
      const answer = await this.servers[this.leader].call<Answer>(method, args);
      if (answer?.ok) return answer.value ?? "";
      this.leader = (this.leader + 1) % this.servers.length;
      if (tries % this.servers.length === 0) await sleep(PAUSE_MS);
    }
  }
}
