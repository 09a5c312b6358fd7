/** The clerk of the actor's key/value service. It numbers its writes, and tries the servers in turn. */
import { sleep, type Peer } from "raftlab";
import type { Reply, WriteArgs } from "./server";

const PATIENCE_MS = 1000;
const PAUSE_MS = 50;

export class Clerk {
  private readonly id = crypto.randomUUID().replaceAll("-", "").slice(0, 12);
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

  private async write(op: WriteArgs["op"], key: string, value: string): Promise<void> {
    await this.request("KVServer.write", { op, key, value, clerk: this.id, seq: ++this.seq });
  }

  /** Tries the servers in turn until one succeeds, with a pause after each round. */
  private async request(method: string, args: object): Promise<Reply> {
    for (let tries = 1; ; tries++) {
      const reply = await this.ask(method, args);
      if (reply?.ok) return reply;
      this.leader = (this.leader + 1) % this.servers.length;
      if (tries % this.servers.length === 0) await sleep(PAUSE_MS);
    }
  }

  private ask(method: string, args: object): Promise<Reply | undefined> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(undefined), PATIENCE_MS);
      void this.servers[this.leader].call<Reply>(method, args).then((reply) => {
        clearTimeout(timer);
        resolve(reply);
      });
    });
  }
}
