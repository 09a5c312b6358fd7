import { sleep, type Peer } from "raftlab";
import type { Op } from "./kv";
import type {} from "./server";

type Cursor = Readonly<{ who: string; no: number; aim: number; misses: number }>;

const begin = (c: Cursor): Cursor => ({ ...c, no: c.no + 1, misses: 0 });
const miss = (c: Cursor, n: number): Cursor => ({ ...c, aim: (c.aim + 1) % n, misses: c.misses + 1 });

export class Clerk {
  private c: Cursor = { who: crypto.randomUUID().slice(0, 13), no: 0, aim: 0, misses: 0 };

  constructor(protected readonly servers: readonly Peer[]) {}

  async get(key: string): Promise<string> {
    return this.send("get", key, "");
  }

  async put(key: string, value: string): Promise<void> {
    await this.send("put", key, value);
  }

  async append(key: string, value: string): Promise<void> {
    await this.send("append", key, value);
  }

  private async send(verb: Op["verb"], k: string, v: string): Promise<string> {
    this.c = begin(this.c);
    for (;;) {
      const op: Op = { verb, k, v, who: this.c.who, no: this.c.no };
      const res = await this.servers[this.c.aim].call("KVServer.submit", op);
      if (res?.ok) return res.v;
      this.c = miss(this.c, this.servers.length);
      if (this.c.misses % this.servers.length === 0) await sleep(50);
    }
  }
}
