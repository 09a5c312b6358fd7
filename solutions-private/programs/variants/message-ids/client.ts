/** A clerk with its own session. It tries the servers in turn, and any of them may forward the request to the leader. */
import { sleep, type Peer } from "raftlab";
import type { Reply, Request } from "./server";

const PATIENCE_MS = 1500;
const PAUSE_MS = 30;

export class Clerk {
  private readonly session = crypto.randomUUID().slice(-12);
  private serial = 0;
  private server = 0;

  constructor(private readonly servers: readonly Peer[]) {}

  get(key: string): Promise<string> {
    return this.perform("get", key, "");
  }

  async put(key: string, value: string): Promise<void> {
    await this.perform("put", key, value);
  }

  async append(key: string, value: string): Promise<void> {
    await this.perform("append", key, value);
  }

  private async perform(op: Request["op"], key: string, value: string): Promise<string> {
    const request: Request = { op, key, value, session: this.session, serial: ++this.serial };
    for (;;) {
      const reply = await this.ask(request);
      if (reply?.ok) return reply.value ?? "";
      this.server = (this.server + 1) % this.servers.length;
      await sleep(PAUSE_MS);
    }
  }

  /** Asks the current server, and gives up if it takes too long. */
  private ask(request: Request): Promise<Reply | undefined> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(undefined), PATIENCE_MS);
      void this.servers[this.server].call<Reply>("KVServer.request", request).then((reply) => {
        clearTimeout(timer);
        resolve(reply);
      });
    });
  }
}
