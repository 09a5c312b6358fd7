/** A slow clerk: it rereads the configuration each round, starts at a random server, and waits for every call. */
import { sleep, type Connect, type Peer } from "raftlab";
import { Controller } from "./controller";
import type { GetResult, PutResult } from "./protocol";
import { shardOf } from "./shards";

export class ShardClerk {
  private readonly controller: Controller;

  constructor(
    store: readonly Peer[],
    private readonly connect: Connect,
  ) {
    this.controller = new Controller(store, connect);
  }

  async get(key: string): Promise<GetResult> {
    for await (const peer of this.candidates(key)) {
      const reply = await peer.call("ShardServer.get", { key });
      if (reply?.status === "OK" || reply?.status === "ErrNoKey") return reply;
    }
    throw new Error("unreachable");
  }

  async put(key: string, value: string, version: number): Promise<PutResult> {
    let isFirst = true;
    for await (const peer of this.candidates(key)) {
      const reply = await peer.call("ShardServer.put", { key, value, version });
      if (reply?.status === "OK" || reply?.status === "ErrNoKey") return reply.status;
      if (reply?.status === "ErrVersion") return isFirst ? "ErrVersion" : "ErrMaybe";
      isFirst = false;
    }
    throw new Error("unreachable");
  }

  private async *candidates(key: string): AsyncGenerator<Peer> {
    for (;;) {
      const { shards, groups } = await this.controller.query();
      const names = groups[shards[shardOf(key)]];
      const first = Math.floor(Math.random() * names.length);
      for (let i = 0; i < names.length; i++) yield this.connect(names[(first + i) % names.length]);
      await sleep(300);
    }
  }
}
