/** The clerk of the sharded store. */
import { sleep, type Connect, type Peer } from "raftlab";
import { Controller } from "./controller";
import { Groups } from "./groups";
import type { Attempt } from "./leader-finder";
import type { GetResult, PutReply, PutResult, VersionedClerk } from "./protocol";
import { shardOf, type Config, type WrongGroup } from "./shards";

/** The pause after "wrong group": the new configuration is published only when all shards have moved. */
const MOVE_PAUSE_MS = 50;

export class ShardClerk implements VersionedClerk {
  private readonly controller: Controller;
  private readonly groups: Groups;
  private config: Config | undefined;

  constructor(store: readonly Peer[], connect: Connect) {
    this.controller = new Controller(store, connect);
    this.groups = new Groups(connect);
  }

  get(key: string): Promise<GetResult> {
    return this.askOwner<GetResult>(key, (server) => server.call("ShardServer.get", { key }));
  }

  async put(key: string, value: string, version: number): Promise<PutResult> {
    // The attempts, at any group, that may have done the write. Only "wrong group" rules that out.
    let attempts = 0;
    const { status } = await this.askOwner<PutReply>(key, async (server) => {
      attempts++;
      const reply = await server.call("ShardServer.put", { key, value, version });
      if (reply?.status === "ErrWrongGroup") attempts--;
      return reply;
    });
    return status === "ErrVersion" && attempts > 1 ? "ErrMaybe" : status;
  }

  /** Rereads the configuration after each failed round, because a silent group may have left permanently. */
  private async askOwner<Reply extends { status: string }>(
    key: string,
    attempt: Attempt<Reply | WrongGroup>,
  ): Promise<Reply> {
    for (;;) {
      this.config ??= await this.controller.query();
      const reply = await this.groups.ownerOf(shardOf(key), this.config).ask(attempt);
      if (reply?.status === "ErrWrongGroup") await sleep(MOVE_PAUSE_MS);
      else if (reply !== undefined) return reply as Reply;
      this.config = undefined;
    }
  }
}
