/** A controller that stores all its state in one record. It moves all shards at once. */
import { sleep, type Connect, type Peer } from "raftlab";
import { StoreClerk } from "./clerk";
import type {} from "./shard-server";
import { CONFIG_KEY, type Config, type FreezeReply, type MoveReply } from "./shards";

type Stored = Config & { pending?: Config };

/** Sends to all servers at once, and returns the first reply that isn't "wrong leader". */
export function anyOf<Reply extends { status: string }>(
  calls: Promise<Reply | { status: "ErrWrongLeader" } | undefined>[],
): Promise<Reply | undefined> {
  return new Promise((resolve) => {
    for (const call of calls)
      void call.then((reply) => {
        if (reply !== undefined && reply.status !== "ErrWrongLeader") resolve(reply as Reply);
      });
    void Promise.race([Promise.all(calls), sleep(500)]).then(() => resolve(undefined));
  });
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
    await this.clerk.put(CONFIG_KEY, JSON.stringify(config), 0);
  }

  async query(): Promise<Config> {
    const [{ groups, num, shards }] = await this.load();
    return { groups, num, shards };
  }

  async changeConfigTo(config: Config): Promise<void> {
    const [stored, version] = await this.load();
    if (stored.pending === undefined && stored.num + 1 === config.num)
      await this.clerk.put(CONFIG_KEY, JSON.stringify({ ...stored, pending: config }), version);
    await this.initController();
  }

  async initController(): Promise<void> {
    const [stored, version] = await this.load();
    const { pending } = stored;
    if (pending === undefined) return;
    await Promise.all(pending.shards.map((_, shard) => this.move(shard, stored, pending)));
    await this.clerk.put(CONFIG_KEY, JSON.stringify(pending), version);
  }

  private async move(shard: number, old: Config, { num, shards, groups }: Config): Promise<void> {
    if (shards[shard] === old.shards[shard]) return;
    const [from, to] = [old.groups[old.shards[shard]], groups[shards[shard]]].map((names) => names.map(this.connect));
    const frozen = await this.repeat(num, () =>
      anyOf<FreezeReply>(from.map((peer) => peer.call("ShardServer.freezeShard", { shard, num }))),
    );
    if (frozen?.status !== "OK") return;
    const { data } = frozen;
    const installed = await this.repeat(num, () =>
      anyOf<MoveReply>(to.map((peer) => peer.call("ShardServer.installShard", { shard, num, data }))),
    );
    if (installed?.status !== "OK") return;
    await this.repeat(num, () =>
      anyOf<MoveReply>(from.map((peer) => peer.call("ShardServer.deleteShard", { shard, num }))),
    );
  }

  private async repeat<Reply>(num: number, attempt: () => Promise<Reply | undefined>): Promise<Reply | undefined> {
    for (let tries = 1; ; tries++) {
      const reply = await attempt();
      if (reply !== undefined) return reply;
      if (tries % 4 === 0 && (await this.query()).num >= num) return undefined;
      await sleep(100);
    }
  }

  private async load(): Promise<[Stored, number]> {
    const result = await this.clerk.get(CONFIG_KEY);
    if (result.status !== "OK") throw new Error("no configuration");
    return [JSON.parse(result.value) as Stored, result.version];
  }
}
