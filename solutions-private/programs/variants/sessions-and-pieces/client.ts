import { sleep, type Peer } from "raftlab";
import type { Request, Response } from "./server";

const PATIENCE_MS = 900;
const PAUSE_MS = 40;

/** Opens a session with its first operation. */
export class Clerk {
  private session = 0;
  private number = 0;
  private leader = 0;

  constructor(private readonly servers: readonly Peer[]) {}

  get(key: string): Promise<string> {
    return this.operate("get", key, "");
  }

  async put(key: string, value: string): Promise<void> {
    await this.operate("put", key, value);
  }

  async append(key: string, value: string): Promise<void> {
    await this.operate("append", key, value);
  }

  private async operate(kind: "get" | "put" | "append", key: string, value: string): Promise<string> {
    if (this.session === 0) this.session = (await this.ask({ kind: "open" })).session;
    const { session } = this;
    return (await this.ask({ kind, session, number: ++this.number, key, value })).value;
  }

  private async ask(request: Request): Promise<Response> {
    for (let tries = 1; ; tries++) {
      const call = this.servers[this.leader]!.call<Response>("KVServer.request", request);
      const response = await Promise.race([call, sleep(PATIENCE_MS)]);
      if (response?.isDone === true) return response;
      this.leader = (this.leader + 1) % this.servers.length;
      if (tries % this.servers.length === 0) await sleep(PAUSE_MS);
    }
  }
}
