/** A clerk that numbers its writes, and tries the servers in turn until one succeeds. */
import { sleep, type Peer } from "raftlab";
import type { Answer, Write } from "./server";

const TIMEOUT_MS = 1000;
const PAUSE_MS = 40;

export class Clerk {
  private readonly client = crypto.randomUUID().slice(0, 13);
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
    await this.ask("KVServer.putAppend", { op, key, value, client: this.client, seq: ++this.seq });
  }

  private async ask(method: string, args: object): Promise<string> {
    for (let tries = 1; ; tries++) {
      const call = this.servers[this.leader].call<Answer>(method, args);
      const answer = await Promise.race([call, sleep(TIMEOUT_MS).then(() => undefined)]);
      if (answer?.ok) return answer.value ?? "";
      this.leader = (this.leader + 1) % this.servers.length;
      if (tries % this.servers.length === 0) await sleep(PAUSE_MS);
    }
  }
}
