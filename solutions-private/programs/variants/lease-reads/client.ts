import { sleep, type Peer } from "raftlab";
import type { Answer, Write } from "./server";

const PATIENCE_MS = 800;
const PAUSE_MS = 30;

/** Reads at any server, and writes at the leader. */
export class Clerk {
  private readonly id = crypto.randomUUID();
  private writes = 0;
  private leader = 0;
  private near: number;

  constructor(private readonly servers: readonly Peer[]) {
    this.near = Math.floor(Math.random() * servers.length);
  }

  async get(key: string): Promise<string> {
    for (let tries = 1; ; tries++) {
      const value = await this.ask(this.near, "KVServer.read", { key });
      if (value !== undefined) return value;
      this.near = (this.near + 1) % this.servers.length;
      if (tries % this.servers.length === 0) await sleep(PAUSE_MS);
    }
  }

  put(key: string, value: string): Promise<void> {
    return this.write("put", key, value);
  }

  append(key: string, value: string): Promise<void> {
    return this.write("append", key, value);
  }

  private async write(op: Write["op"], key: string, value: string): Promise<void> {
    const write: Write = { op, key, value, clerk: this.id, number: ++this.writes };
    for (let tries = 1; (await this.ask(this.leader, "KVServer.write", write)) === undefined; tries++) {
      this.leader = (this.leader + 1) % this.servers.length;
      if (tries % this.servers.length === 0) await sleep(PAUSE_MS);
    }
  }

  private async ask(server: number, method: string, args: object): Promise<string | undefined> {
    const call = this.servers[server]!.call<Answer>(method, args);
    return (await Promise.race([call, sleep(PATIENCE_MS).then(() => undefined)]))?.value;
  }
}
