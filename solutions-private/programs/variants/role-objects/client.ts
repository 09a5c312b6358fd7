/** A clerk that sends its writes to the leader, and its reads to any server that will answer them. */
import { sleep, type Peer } from "raftlab";
import type { Write } from "./server";

const PAUSE_MS = 50;

export class Clerk {
  private readonly clientId = crypto.randomUUID();
  private seq = 0;
  /** The servers that answered the last read and the last write. */
  private readonly favorite: { read: number; write: number };

  constructor(private readonly servers: readonly Peer[]) {
    this.favorite = { read: Math.floor(Math.random() * servers.length), write: 0 };
  }

  async get(key: string): Promise<string> {
    for (let tries = 1; ; tries++) {
      const reply = await this.servers[this.favorite.read].call("KVServer.get", { key });
      if (reply?.ok) return reply.value;
      await this.moveOn("read", tries);
    }
  }

  put(key: string, value: string): Promise<void> {
    return this.write("put", key, value);
  }

  append(key: string, value: string): Promise<void> {
    return this.write("append", key, value);
  }

  private async write(op: Write["op"], key: string, value: string): Promise<void> {
    const write: Write = { op, key, value, clientId: this.clientId, seq: ++this.seq };
    for (let tries = 1; ; tries++) {
      const reply = await this.servers[this.favorite.write].call("KVServer.write", write);
      if (reply?.ok) return;
      await this.moveOn("write", tries);
    }
  }

  /** Picks the next server, and pauses after each full round. */
  private async moveOn(kind: "read" | "write", tries: number): Promise<void> {
    this.favorite[kind] = (this.favorite[kind] + 1) % this.servers.length;
    if (tries % this.servers.length === 0) await sleep(PAUSE_MS);
  }
}
