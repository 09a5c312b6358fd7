import { sleep, type Peer } from "raftlab";
import type {} from "./server";
import type { Operation } from "./store";

const PAUSE_MS = 60;

export class Clerk {
  readonly #id = crypto.randomUUID();
  #sequence = 0;
  #leader = 0;

  constructor(protected readonly servers: readonly Peer[]) {}

  async get(key: string): Promise<string> {
    return this.#submit(this.#operation("get", key, ""));
  }

  async put(key: string, value: string): Promise<void> {
    await this.#submit(this.#operation("put", key, value));
  }

  async append(key: string, value: string): Promise<void> {
    await this.#submit(this.#operation("append", key, value));
  }

  #operation(type: Operation["type"], key: string, value: string): Operation {
    return { type, key, value, clientId: this.#id, sequence: ++this.#sequence };
  }

  async #submit(op: Operation): Promise<string> {
    for (let attempt = 1; ; attempt++) {
      const outcome = await this.servers[this.#leader].call("KVServer.execute", op);
      if (outcome?.status === "ok") return outcome.value;
      this.#tryNextServer();
      if (attempt % this.servers.length === 0) await sleep(PAUSE_MS);
    }
  }

  #tryNextServer(): void {
    this.#leader = (this.#leader + 1) % this.servers.length;
  }
}
