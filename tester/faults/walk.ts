/**
 * A random walk: faults that are aimed at what has just happened. A swarm injects its faults by the clock, so most of them
 * meet a quiet cluster. A walk waits for an election, a save or a commit, and strikes that server at that instant.
 */
import type { Cluster } from "../cluster/cluster";
import type { Server } from "../cluster/server";
import type { Capture, Hold } from "../net/network";
import { reliable, unreliable, type NetworkProfile } from "../net/profile";
import type { Node } from "../trace/event";
import { drawCrash } from "./crash";
import { drawProfile, endCrashes, healMajority, repeatSome } from "./swarm";

export interface WalkOptions {
  /** Moves before the cluster is healed. */
  steps: number;
  mayCrash: boolean;
  /** Gives the cluster something to do: commands, or the operations of clients. */
  work: () => void | Promise<void>;
}

const MOVES = [
  "isolate",
  "isolate leader",
  "scatter",
  "one way",
  "heal",
  "hold",
  "repeat",
  "pause",
  "pause all",
] as const;
const CRASHES = ["bounce", "bounce several", "crash within"] as const;
type Move = (typeof MOVES)[number] | (typeof CRASHES)[number];

/** How often a move is in the urn of one run: some runs lack it, and others are mostly about it. */
const WEIGHTS = [0, 0, 1, 1, 4];

/** What a walk can wait for: that one of these changes at some server. */
const SIGNS = {
  term: ({ term }) => term,
  lead: ({ isLeader }) => isLeader,
  save: ({ disk }) => disk.state,
  apply: ({ applied }) => applied,
} satisfies Record<string, (server: Readonly<Server>) => unknown>;

/** A walk waits so long for an election, and so long for anything under a leader, ms. Nothing is demanded by then. */
const ELECTION_MS = 1_200;
const HEARTBEAT_MS = 150;

/** A request and its answer take at most so long on a healthy link, ms. */
const ROUND_TRIP_MS = 4;

/** Ends with a drawn majority healed on a reliable network and every other server cut off, so that progress is owed. */
export async function walk(cluster: Cluster, options: WalkOptions): Promise<void> {
  const { dice } = cluster;
  const allowed: readonly Move[] = options.mayCrash ? [...MOVES, ...CRASHES] : MOVES;
  const urn: Move[] = [
    "isolate",
    "isolate leader",
    ...allowed.flatMap((move) => Array<Move>(dice.pick(WEIGHTS)).fill(move)),
  ];
  cluster.step(`a random walk: ${[...new Set(urn)].join(", ")}`);
  if (dice.chance(500_000)) cluster.become(dice.pick([drawProfile, drawPriorities])(cluster));
  const walker = new Walker(cluster);
  for (let step = 0; step < options.steps; step++) {
    cluster.beginRandomFault();
    const target = await nextMoment(cluster);
    await walker.relent();
    if (dice.chance(600_000)) await walker.make(dice.pick(urn), target);
    await options.work();
  }
  walker.end();
  if (options.mayCrash) await endCrashes(cluster);
  healMajority(cluster);
}

/**
 * Each link has a pace of its own, so the same link wins every race until a hold sets it back (Burckhardt et al., A Randomized
 * Scheduler with Probabilistic Guarantees of Finding Bugs, ASPLOS 2010).
 */
function drawPriorities({ dice, servers }: Cluster): NetworkProfile {
  const links = servers.flatMap((from) => servers.map((to) => `${from}>${to}`));
  const paced = (paceUs: number): NetworkProfile => ({ ...reliable, minUs: paceUs, maxUs: paceUs });
  const paces = links.map((link) => [link, paced(dice.int(reliable.minUs, unreliable.maxUs))] as const);
  return { ...reliable, name: "one with fast and slow links", links: Object.fromEntries(paces) };
}

/** Waits for something to happen. @returns the server to which it happened; any server if nothing did */
async function nextMoment(cluster: Cluster): Promise<Node> {
  const { dice, servers } = cluster;
  const leader = cluster.claimant();
  const isLed = leader !== undefined && cluster.reachesMajority(leader);
  const sign = SIGNS[dice.pick(isLed ? (["save", "apply", "apply"] as const) : (["term", "lead", "lead"] as const))];
  const before = servers.map((id) => sign(cluster.server(id)));
  const changed = (): Node | undefined => servers.find((id) => sign(cluster.server(id)) !== before[id]);
  await cluster.untilOver(() => changed() !== undefined, isLed ? HEARTBEAT_MS : ELECTION_MS);
  const target = changed() ?? dice.pick(servers);
  if (dice.chance(500_000))
    await cluster.sleep(dice.int(1, dice.pick([ROUND_TRIP_MS, ROUND_TRIP_MS, 3 * HEARTBEAT_MS])));
  return target;
}

/** Makes the moves, and remembers what has to be undone. */
class Walker {
  private readonly holds = new Set<Hold>();
  private readonly requests: Capture;

  constructor(private readonly cluster: Cluster) {
    this.requests = cluster.capture({ to: cluster.servers, part: "request" });
  }

  async make(move: Move, target: Node): Promise<void> {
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
        return void this.holds.add(cluster.hold(dice.pick([...one, { from: target }, { to: target, part: "answer" }])));
      }
      case "repeat":
        return repeatSome(cluster, this.requests.seen);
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

  /** Ends some earlier faults. Held messages stay longest: they should arrive in another term. */
  async relent(): Promise<void> {
    const { cluster } = this;
    const { dice, servers } = cluster;
    for (const hold of this.holds) {
      if (dice.chance(500_000)) cluster.close(hold);
      if (dice.chance(150_000) && this.holds.delete(hold)) cluster.release(hold);
    }
    for (const id of servers) if (dice.chance(500_000)) cluster.resume(id);
    const down = servers.filter((id) => !cluster.server(id).isUp);
    if (down.length > 0) await cluster.restart(...down);
  }

  end(): void {
    const { cluster } = this;
    cluster.network.endCapture(this.requests);
    for (const hold of this.holds) cluster.release(hold);
    for (const id of cluster.servers) cluster.resume(id);
  }

  /** Leaves a server in a minority. All others reach each other, so the cluster moves on without it. */
  private isolate(id: Node): void {
    const { cluster } = this;
    const { dice, size, majority } = cluster;
    const minority = [id, ...dice.sample(cluster.except(id), dice.int(0, size - majority - 1))];
    cluster.heal();
    cluster.partition(minority, cluster.except(...minority));
  }

  /** All timers are overdue afterward, so several servers campaign in the same term. */
  private async pauseAll(): Promise<void> {
    const { cluster } = this;
    for (const id of cluster.servers) cluster.pause(id);
    await cluster.sleep(ELECTION_MS);
    for (const id of cluster.servers) cluster.resume(id);
  }

  /** A crash and a restart at once: messages from before it are still under way. */
  private async bounce(servers: readonly Node[]): Promise<void> {
    for (const id of servers) this.cluster.crash(id);
    await this.cluster.restart(...servers);
  }
}
