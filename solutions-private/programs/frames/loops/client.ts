import { sleep, type Peer } from "raftlab";
import type { GetArgs, PutAppendArgs } from "./server";

export class Clerk {
  clientId = Math.floor(Math.random() * 1e12);
  seq = 0;
  leaderId = 0;

  constructor(protected readonly servers: readonly Peer[]) {}

  async get(key: string): Promise<string> {
    this.seq++;
    const args: GetArgs = { key: key, clientId: this.clientId, seq: this.seq };
    while (true) {
      const reply = await this.servers[this.leaderId].call("KVServer.get", args);
      if (reply !== undefined && reply.err === "OK") {
        return reply.value;
      }
      this.leaderId = (this.leaderId + 1) % this.servers.length;
      await sleep(20);
    }
  }

  async putAppend(key: string, value: string, op: "put" | "append"): Promise<void> {
    this.seq++;
    const args: PutAppendArgs = { op: op, key: key, value: value, clientId: this.clientId, seq: this.seq };
    while (true) {
      const reply = await this.servers[this.leaderId].call("KVServer.putAppend", args);
      if (reply !== undefined && reply.err === "OK") {
        return;
      }
      this.leaderId = (this.leaderId + 1) % this.servers.length;
      await sleep(20);
    }
  }

  async put(key: string, value: string): Promise<void> {
    await this.putAppend(key, value, "put");
  }

  async append(key: string, value: string): Promise<void> {
    await this.putAppend(key, value, "append");
  }
}
