/** A clerk that starts each operation at a random server, and waits for each call to return. */
import { sleep, type Peer } from "raftlab";
import type { GetResult, PutResult } from "./protocol";
import type {} from "./replicated-store";

export class ReplicatedClerk {
  constructor(private readonly servers: readonly Peer[]) {}

  async get(key: string): Promise<GetResult> {
    const turns = this.turns();
    for (;;) {
      const reply = await (await turns()).call("ReplicatedStore.get", { key });
      if (reply !== undefined && reply.status !== "ErrWrongLeader") return reply;
    }
  }

  async put(key: string, value: string, version: number): Promise<PutResult> {
    const turns = this.turns();
    for (let isFirst = true; ; isFirst = false) {
      const reply = await (await turns()).call("ReplicatedStore.put", { key, value, version });
      if (reply === undefined || reply.status === "ErrWrongLeader") continue;
      return reply.status === "ErrVersion" && !isFirst ? "ErrMaybe" : reply.status;
    }
  }

  /** Returns a function that cycles through the servers, and pauses after each round. */
  private turns(): () => Promise<Peer> {
    const { length } = this.servers;
    const first = Math.floor(Math.random() * length);
    let turn = 0;
    return async () => {
      if (turn > 0 && turn % length === 0) await sleep(200);
      return this.servers[(first + turn++) % length];
    };
  }
}
