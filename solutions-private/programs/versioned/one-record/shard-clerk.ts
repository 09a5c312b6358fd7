/** A clerk that sends each request to all servers of a group, so a rejection never proves that nothing happened. */
import { sleep, type Connect, type Peer } from "raftlab";
import { anyOf, Controller } from "./controller";
import type { GetResult, PutReply, PutResult } from "./protocol";
import { shardOf, type Config, type WrongGroup } from "./shards";

export class ShardClerk {
  private readonly controller: Controller;
  private config: Config | undefined;

  constructor(
    store: readonly Peer[],
    private readonly connect: Connect,
  ) {
    this.controller = new Controller(store, connect);
  }

  async get(key: string): Promise<GetResult> {
    for (let isRetry = false; ; isRetry = true) {
      const peers = await this.owners(key, isRetry);
      const reply = await anyOf<GetResult | WrongGroup>(peers.map((peer) => peer.call("ShardServer.get", { key })));
      if (reply !== undefined && reply.status !== "ErrWrongGroup") return reply;
    }
  }

  async put(key: string, value: string, version: number): Promise<PutResult> {
    for (let isRetry = false; ; isRetry = true) {
      const peers = await this.owners(key, isRetry);
      const reply = await anyOf<PutReply | WrongGroup>(
        peers.map((peer) => peer.call("ShardServer.put", { key, value, version })),
      );
      if (reply !== undefined && reply.status !== "ErrWrongGroup")
        return reply.status === "ErrVersion" ? "ErrMaybe" : reply.status;
    }
  }

  private async owners(key: string, isRetry: boolean): Promise<Peer[]> {
    if (isRetry) await sleep(80);
    if (isRetry || this.config === undefined) this.config = await this.controller.query();
    return this.config.groups[this.config.shards[shardOf(key)]].map(this.connect);
  }
}
