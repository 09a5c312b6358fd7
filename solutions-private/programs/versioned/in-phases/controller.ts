/** A controller that claims each configuration number under its own key, and moves all shards together, step by step. */
import { sleep, type Connect, type Peer } from "raftlab";
import { StoreClerk } from "./clerk";
import type {} from "./shard-server";
import { CONFIG_KEY, type Config, type FreezeReply, type MoveReply, type ShardData } from "./shards";

/** Thrown when another controller has already published the change. */
class Overtaken extends Error {}

export class Controller {
  private readonly clerk: StoreClerk;

  constructor(
    store: readonly Peer[],
    private readonly connect: Connect,
  ) {
    this.clerk = new StoreClerk(store);
  }

  async initConfig(config: Config): Promise<void> {
    await this.clerk.put(CONFIG_KEY, JSON.stringify(config), 0);
  }

  async query(): Promise<Config> {
    return (await this.read(CONFIG_KEY))!;
  }

  async changeConfigTo(config: Config): Promise<void> {
    await this.clerk.put(`claim ${config.num}`, JSON.stringify(config), 0);
    await this.initController();
  }

  async initController(): Promise<void> {
    const old = await this.query();
    const next = await this.read(`claim ${old.num + 1}`);
    if (next === undefined) return;
    try {
      await this.moveAll(old, next);
      await this.clerk.put(CONFIG_KEY, JSON.stringify(next), old.num);
    } catch (error) {
      if (!(error instanceof Overtaken)) throw error;
    }
  }

  private async moveAll(old: Config, next: Config): Promise<void> {
    const { num } = next;
    const moving = [...next.shards.keys()].filter((shard) => next.shards[shard] !== old.shards[shard]).reverse();
    const frozen = new Map<number, ShardData>();
    for (const shard of moving) {
      const reply = await this.ask<FreezeReply>(old, shard, num, (peer) =>
        peer.call("ShardServer.freezeShard", { shard, num }),
      );
      if (reply.status === "OK") frozen.set(shard, reply.data);
    }
    for (const [shard, data] of frozen)
      await this.ask<MoveReply>(next, shard, num, (peer) =>
        peer.call("ShardServer.installShard", { shard, num, data }),
      );
    for (const shard of moving)
      await this.ask<MoveReply>(old, shard, num, (peer) => peer.call("ShardServer.deleteShard", { shard, num }));
  }

  private async ask<Reply>(
    config: Config,
    shard: number,
    num: number,
    call: (peer: Peer) => Promise<{ status: string } | undefined>,
  ): Promise<Reply> {
    const names = config.groups[config.shards[shard]];
    for (let tries = 0; ; tries++) {
      const reply = await Promise.race([call(this.connect(names[tries % names.length])), sleep(200)]);
      if (reply !== undefined && reply.status !== "ErrWrongLeader") return reply as Reply;
      await sleep(10);
      if (tries % 6 === 5 && (await this.query()).num >= num) throw new Overtaken();
    }
  }

  private async read(key: string): Promise<Config | undefined> {
    const result = await this.clerk.get(key);
    return result.status === "OK" ? (JSON.parse(result.value) as Config) : undefined;
  }
}
