/** A clerk with short timeouts. It keeps its configuration until a group rejects it or is silent for two rounds. */
import { sleep, type Connect, type Peer } from "raftlab";
import { Controller } from "./controller";
import type { GetResult, PutReply, PutResult } from "./protocol";
import { shardOf, type Config } from "./shards";

export class ShardClerk {
  private readonly controller: Controller;
  private config: Config | undefined;
  private turn = 0;

  constructor(
    store: readonly Peer[],
    private readonly connect: Connect,
  ) {
    this.controller = new Controller(store, connect);
  }

  async get(key: string): Promise<GetResult> {
    return (await this.send<GetResult>(key, (peer) => peer.call("ShardServer.get", { key }))).reply;
  }

  async put(key: string, value: string, version: number): Promise<PutResult> {
    const { reply, isInDoubt } = await this.send<PutReply>(key, (peer) =>
      peer.call("ShardServer.put", { key, value, version }),
    );
    return reply.status !== "OK" && isInDoubt ? "ErrMaybe" : reply.status;
  }

  private async send<Reply>(
    key: string,
    call: (peer: Peer) => Promise<{ status: string } | undefined>,
  ): Promise<{ reply: Reply; isInDoubt: boolean }> {
    let isInDoubt = false;
    for (let tries = 1; ; tries++) {
      this.config ??= await this.controller.query();
      const names = this.config.groups[this.config.shards[shardOf(key)]];
      const reply = await Promise.race([call(this.connect(names[this.turn % names.length])), sleep(200)]);
      if (reply === undefined || reply.status === "ErrWrongLeader") [isInDoubt, this.turn] = [true, this.turn + 1];
      else if (reply.status !== "ErrWrongGroup") return { reply: reply as Reply, isInDoubt };
      if (reply?.status === "ErrWrongGroup" || tries % 6 === 0) this.config = undefined;
      await sleep(20);
    }
  }
}
