/** The moves of a random walk: the individual faults and repairs that it chooses from. */
import type { ClusterEngine } from "../cluster/cluster";
import type { Hold } from "../cluster/verbs";
import type { Message, Selector } from "../net/message";
import type { NodeId } from "../trace/event";
import { drawCrash } from "./crash-plans";
import { repeatSome } from "./swarm";

export const MOVES = [
  "isolate",
  "isolate leader",
  "scatter",
  "one way",
  "heal",
  "hold",
  "release",
  "repeat",
  "pause",
  "pause all",
] as const;
export const CRASHES = ["bounce", "bounce several", "crash within"] as const;
export type Move = (typeof MOVES)[number] | (typeof CRASHES)[number];

/** How long a walk waits for an election, and for a heartbeat or a commit. A program that takes longer doesn't fail. */
export const ELECTION_MS = 1_200;
export const HEARTBEAT_MS = 150;

/** The longest round trip on a healthy link, in ms. */
export const ROUND_TRIP_MS = 4;

/** Half of the time, a `repeat` move picks only from the last `RECENT` requests. */
const RECENT = 20;

/** Performs the moves of a walk, and tracks the holds that it must release later. */
export class Walker {
  private readonly holds = new Set<Hold>();

  /** @param requests a live list of all requests sent to servers */
  constructor(
    private readonly cluster: ClusterEngine,
    private readonly requests: readonly Message[],
  ) {}

  async make(move: Move, target: NodeId): Promise<void> {
    const { cluster } = this;
    const { dice, servers } = cluster;
    const other = dice.pick(cluster.except(target));
    switch (move) {
      case "isolate":
        return this.isolate(dice.pick([target, other]));
      case "isolate leader":
        return this.isolate(cluster.claimant() ?? target);
      case "scatter":
        return cluster.partition(...servers.map((id) => [id]));
      case "one way":
        return dice.chance(500_000) ? cluster.cut(target, other) : cluster.cut(other, target);
      case "heal":
        return cluster.heal();
      case "hold": {
        const one = [
          { from: target, to: other },
          { from: other, to: target },
        ];
        return void this.hold(dice.pick([...one, { from: target }, { to: target, part: "answer" }]));
      }
      case "release":
        return this.release(...this.holds);
      case "repeat":
        await repeatSome(cluster, this.requests.slice(dice.pick([0, -RECENT])));
        return this.repeatClerks();
      case "pause":
        return cluster.pause(dice.pick([target, other]));
      case "pause all":
        return this.pauseAll();
      case "bounce":
        return this.bounce([target]);
      case "bounce several":
        return this.bounce(dice.sample(servers, dice.int(2, cluster.size)));
      case "crash within":
        return cluster.crashWithin(dice.pick([target, other]), drawCrash(dice));
    }
  }

  /** Undoes some earlier faults at random. Holds last the longest, so that held messages tend to arrive in a later term. */
  async undoSomeFaults(): Promise<void> {
    const { cluster } = this;
    const { dice, servers } = cluster;
    for (const hold of this.holds) {
      if (dice.chance(500_000)) hold.close();
      if (dice.chance(150_000)) this.release(hold);
    }
    for (const id of servers) if (dice.chance(500_000)) cluster.resume(id);
    const down = servers.filter((id) => !cluster.server(id).isUp);
    if (down.length > 0) await cluster.restart(...down);
  }

  end(): void {
    const { cluster } = this;
    this.release(...this.holds);
    for (const id of cluster.servers) cluster.resume(id);
  }

  hold(selector: Selector): Hold {
    const hold = this.cluster.hold(selector);
    this.holds.add(hold);
    return hold;
  }

  drop(hold: Hold): void {
    this.holds.delete(hold);
    hold.drop();
  }

  /** Delivers some of the clerks' earlier requests to the current leader again. */
  async repeatClerks(): Promise<void> {
    const { cluster } = this;
    const leader = cluster.claimant();
    await repeatSome(
      cluster,
      this.requests.filter(({ from, to }) => from >= cluster.size && to === leader),
    );
  }

  /** If any hold is pending, heals the network, releases all holds, and waits 1 ms for the held messages to arrive. */
  async flush(): Promise<void> {
    if (this.holds.size === 0) return;
    this.cluster.heal();
    this.release(...this.holds);
    await this.cluster.sleep(1);
  }

  /** Releases each hold's messages in order, in reverse order, or as a random subset. */
  release(...holds: readonly Hold[]): void {
    const { cluster } = this;
    const { dice } = cluster;
    for (const hold of holds) {
      this.holds.delete(hold);
      cluster.release(hold, (all) => dice.pick([all, all, [...all].reverse(), all.filter(() => dice.chance(500_000))]));
    }
  }

  /** Partitions the server into a minority. The other servers stay connected, so the cluster continues without it. */
  private isolate(id: NodeId): void {
    const { cluster } = this;
    const { dice, size, majority } = cluster;
    const minority = [id, ...dice.sample(cluster.except(id), dice.int(0, size - majority - 1))];
    cluster.heal();
    cluster.partition(minority, cluster.except(...minority));
  }

  /** Pauses all servers until their timers are overdue, so that several start an election in the same term. */
  private async pauseAll(): Promise<void> {
    const { cluster } = this;
    for (const id of cluster.servers) cluster.pause(id);
    await cluster.sleep(ELECTION_MS);
    for (const id of cluster.servers) cluster.resume(id);
  }

  /** Crashes the servers and restarts them immediately, while earlier messages are still in transit. */
  private async bounce(servers: readonly NodeId[]): Promise<void> {
    for (const id of servers) this.cluster.crash(id);
    await this.cluster.restart(...servers);
  }
}
