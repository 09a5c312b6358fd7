/** A controller that publishes as soon as all shards are installed, and deletes afterwards. */
import { sleep, type Connect, type Peer } from "raftlab";
import { StoreClerk } from "./clerk";
import type {} from "./shard-server";
import { CONFIG_KEY, type Config, type FreezeReply, type MoveReply } from "./shards";

/** The latest change. */
interface Plan {
  from: Config;
  to: Config;
  isDone: boolean;
}

export class Controller {
  private readonly clerk: StoreClerk;

  constructor(
    store: readonly Peer[],
    private readonly connect: Connect,
  ) {
    this.clerk = new StoreClerk(store);
  }

  async initConfig(config: Config): Promise<void> {
    await this.clerk.put("plan", JSON.stringify({ from: config, to: config, isDone: true }), 0);
    await this.clerk.put(CONFIG_KEY, JSON.stringify(config), 0);
  }

  async query(): Promise<Config> {
    return (await this.read<Config>(CONFIG_KEY))[0];
  }

  async changeConfigTo(config: Config): Promise<void> {
    await this.initController();
    const [{ to: from, isDone }, version] = await this.read<Plan>("plan");
    if (from.num + 1 !== config.num || !isDone) return;
    await this.clerk.put("plan", JSON.stringify({ from, to: config, isDone: false }), version);
    await this.initController();
  }

  async initController(): Promise<void> {
    const [plan, version] = await this.read<Plan>("plan");
    if (plan.isDone) return;
    const { from, to } = plan;
    const { num } = to;
    const moving = to.shards.flatMap((owner, shard) => (owner === from.shards[shard] ? [] : [shard]));
    for (const shard of moving) {
      const frozen = await this.ask<FreezeReply>(from, shard, version, (peer) =>
        peer.call("ShardServer.freezeShard", { shard, num }),
      );
      if (frozen === undefined) return;
      // An earlier controller has moved and deleted this shard.
      if (frozen.status !== "OK") continue;
      const args = { shard, num, data: frozen.data };
      if (
        (await this.ask<MoveReply>(to, shard, version, (peer) => peer.call("ShardServer.installShard", args)))
          ?.status !== "OK"
      )
        return;
    }
    await this.clerk.put(CONFIG_KEY, JSON.stringify(to), from.num);
    for (const shard of moving)
      await this.ask<MoveReply>(from, shard, version, (peer) => peer.call("ShardServer.deleteShard", { shard, num }));
    await this.clerk.put("plan", JSON.stringify({ ...plan, isDone: true }), version);
  }

  /** Returns undefined once the plan with that version has been superseded. */
  private async ask<Reply>(
    config: Config,
    shard: number,
    version: number,
    call: (peer: Peer) => Promise<{ status: string } | undefined>,
  ): Promise<Reply | undefined> {
    do {
      for (const name of config.groups[config.shards[shard]]) {
        const reply = await call(this.connect(name));
        if (reply !== undefined && reply.status !== "ErrWrongLeader") return reply as Reply;
      }
      await sleep(300);
    } while ((await this.read<Plan>("plan"))[1] === version);
    return undefined;
  }

  private async read<Value>(key: string): Promise<[Value, number]> {
    const result = await this.clerk.get(key);
    if (result.status !== "OK") throw new Error(`no ${key}`);
    return [JSON.parse(result.value) as Value, result.version];
  }
}
