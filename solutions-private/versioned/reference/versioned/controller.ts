/**
 * The controller. It claims a number by writing the new configuration under "next", moves the shards, and publishes.
 * Groups ignore a step that is repeated or late, so any number of controllers can finish a claimed change.
 */
import type { Connect, Peer } from "raftlab";
import { StoreClerk } from "./clerk";
import { Groups } from "./groups";
import type { Attempt, LeaderFinder } from "./leader-finder";
import type {} from "./shard-server";
import { CONFIG_KEY, type Config, type FreezeReply, type MoveReply, type Stale } from "./shards";

/** Holds the latest claimed configuration, which is either the published one or its successor. */
const NEXT_KEY = "next";

export class Controller {
  private readonly store: StoreClerk;
  private readonly groups: Groups;

  constructor(store: readonly Peer[], connect: Connect) {
    this.store = new StoreClerk(store);
    this.groups = new Groups(connect);
  }

  async initConfig(config: Config): Promise<void> {
    await this.store.put(NEXT_KEY, JSON.stringify(config), 0);
    await this.store.put(CONFIG_KEY, JSON.stringify(config), 0);
  }

  async query(): Promise<Config> {
    return (await this.read(CONFIG_KEY)).config;
  }

  async changeConfigTo(config: Config): Promise<void> {
    if (await this.claim(config)) await this.finish(config);
  }

  async initController(): Promise<void> {
    await this.finish((await this.read(NEXT_KEY)).config);
  }

  /** Claims the configuration's number, and returns whether the claim succeeded. */
  private async claim(config: Config): Promise<boolean> {
    const claimed = await this.read(NEXT_KEY);
    if (claimed.config.num >= config.num) return false;
    const text = JSON.stringify(config);
    const result = await this.store.put(NEXT_KEY, text, claimed.version);
    if (result !== "ErrMaybe") return result === "OK";
    return JSON.stringify((await this.read(NEXT_KEY)).config) === text;
  }

  private async finish(next: Config): Promise<void> {
    const { config: old, version } = await this.read(CONFIG_KEY);
    if (old.num >= next.num) return;
    for (const [shard, owner] of next.shards.entries()) {
      if (owner !== old.shards[shard]) await this.move(shard, old, next);
    }
    // If this put fails, another controller has published the same configuration.
    await this.store.put(CONFIG_KEY, JSON.stringify(next), version);
  }

  /** "Stale" at any step means that another controller has finished this move. */
  private async move(shard: number, old: Config, next: Config): Promise<void> {
    const { num } = next;
    const [from, to] = [this.groups.ownerOf(shard, old), this.groups.ownerOf(shard, next)];
    const frozen = await this.insist<FreezeReply>(from, num, (server) =>
      server.call("ShardServer.freezeShard", { shard, num }),
    );
    if (frozen.status === "ErrStale") return;
    const { data } = frozen;
    await this.insist<MoveReply>(to, num, (server) => server.call("ShardServer.installShard", { shard, num, data }));
    await this.insist<MoveReply>(from, num, (server) => server.call("ShardServer.deleteShard", { shard, num }));
  }

  /** Retries until the group replies, or until another controller publishes the change: the group may be gone by then. */
  private async insist<Reply extends { status: string }>(
    group: LeaderFinder,
    num: number,
    attempt: Attempt<Reply>,
  ): Promise<Reply | Stale> {
    for (;;) {
      const reply = await group.ask(attempt);
      if (reply !== undefined) return reply;
      if ((await this.query()).num >= num) return { status: "ErrStale" };
    }
  }

  private async read(key: string): Promise<{ config: Config; version: number }> {
    const stored = await this.store.get(key);
    if (stored.status !== "OK") throw new Error(`the store has no "${key}": call initConfig first`);
    return { config: JSON.parse(stored.value) as Config, version: stored.version };
  }
}
