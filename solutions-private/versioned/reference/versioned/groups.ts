/** The connections from a clerk or a controller to the groups. */
import type { Connect } from "raftlab";
import { LeaderFinder } from "./leader-finder";
import type { Config } from "./shards";

/** Remembers the leader of each group. The servers of a group never change. */
export class Groups {
  private readonly byName = new Map<string, LeaderFinder>();

  constructor(private readonly connect: Connect) {}

  /** Returns the group that owns a shard in this configuration. */
  ownerOf(shard: number, { shards, groups }: Config): LeaderFinder {
    const name = shards[shard];
    const group = this.byName.get(name) ?? new LeaderFinder(groups[name].map((server) => this.connect(server)));
    this.byName.set(name, group);
    return group;
  }
}
