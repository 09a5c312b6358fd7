/**
 * Runs a random walk, which aims its faults at what has just happened. A swarm injects faults at random times, so most
 * of them hit an idle cluster. A walk instead waits for an election, a save or a commit, and hits that server right then.
 *
 * A walk consists of many short episodes, and requires progress after each. A long series of faults would hide a stuck server,
 * because the next election or crash would free it.
 */
import { engineOf, type ClusterEngine } from "../cluster/cluster";
import type { Server } from "../cluster/server";
import type { Cluster } from "../cluster/verbs";
import { reliable, unreliable, type NetworkProfile } from "../net/profile";
import type { NodeId } from "../trace/event";
import { episodesWith } from "./walk-episodes";
import type { Features, Stage } from "./walk-stage";
import { drawProfile, endCrashes, healMajority } from "./swarm";
import { CRASHES, ELECTION_MS, HEARTBEAT_MS, MOVES, ROUND_TRIP_MS, Walker, type Move } from "./walk-moves";

export interface WalkOptions extends Pick<Stage, "work" | "offer"> {
  episodes: number;
  /** Distinguishes walks that share a seed. If set, episodes aren't picked at random, but in order from this index. */
  draw?: number;
  features: Features;
  /** Requires progress from a healthy majority on a reliable network. */
  demand: () => Promise<unknown>;
}

/** The possible weights of a move in one episode. Some episodes never use the move, and others use it heavily. */
const WEIGHTS = [0, 0, 1, 1, 4];

/** The properties of a server that a walk can watch for a change. */
const WATCHED = {
  term: ({ term }) => term,
  lead: ({ isLeader }) => isLeader,
  save: ({ disk }) => disk.state,
  apply: ({ applied }) => applied,
} satisfies Record<string, (server: Readonly<Server>) => unknown>;

export async function walk(walked: Cluster, options: WalkOptions): Promise<void> {
  const { episodes, draw, features, work, offer, demand } = options;
  const cluster = engineOf(walked);
  const { dice } = cluster;
  const mayCrash = features.crashes;
  const deck = episodesWith(features);
  if (draw !== undefined) dice.restart(0, draw);
  const walker = new Walker(cluster, cluster.capture({ to: cluster.servers, part: "request" }).seen);
  await cluster.reach("a first leader is elected", () => cluster.claimant() !== undefined, ELECTION_MS);
  for (let i = 0; i < episodes; i++) {
    cluster.beginRandomFault();
    const { title, play } = draw === undefined ? dice.pick(deck) : deck[(draw + i) % deck.length];
    cluster.step(title);
    const moves = weightedMoves(cluster, mayCrash);
    if (dice.chance(200_000)) cluster.become(dice.pick([drawProfile, drawPriorities])(cluster));
    const strike = (target: NodeId): Promise<void> => walker.make(dice.pick(moves), target);
    const wander = async (steps: number): Promise<void> => {
      for (let step = 0; step < steps; step++) {
        await work();
        const target = await nextStateChange(cluster);
        cluster.beginRandomFault();
        await walker.undoSomeFaults();
        if (dice.chance(600_000)) await strike(target);
      }
    };
    const leader = cluster.claimant() ?? dice.pick(cluster.servers);
    const follower = dice.pick(cluster.except(leader));
    await play({ cluster, walker, mayCrash, leader, follower, work, offer, strike, wander });
    // Let replies in transit reach their clerks, since they may reveal a violation.
    if (features.clerks) await cluster.sleep(ROUND_TRIP_MS / 2);
    cluster.beginRandomFault();
    walker.end();
    if (mayCrash) await endCrashes(cluster);
    if (features.clerks && dice.chance(300_000)) await walker.repeatClerks();
    await settle(cluster, demand);
  }
}

function weightedMoves({ dice }: ClusterEngine, mayCrash: boolean): Move[] {
  const allowed: readonly Move[] = mayCrash ? [...MOVES, ...CRASHES] : MOVES;
  return ["isolate", "isolate leader", ...allowed.flatMap((move) => Array<Move>(dice.pick(WEIGHTS)).fill(move))];
}

/** Requires progress from a random majority, often without the leader, and then from all servers. */
async function settle(cluster: ClusterEngine, demand: WalkOptions["demand"]): Promise<void> {
  const leader = cluster.claimant();
  if (leader !== undefined && cluster.dice.chance(330_000)) {
    cluster.become(reliable);
    cluster.heal();
    cluster.disconnect(leader);
  } else healMajority(cluster);
  await demand();
  if (cluster.healthy()?.length === cluster.size) return;
  cluster.heal();
  await demand();
}

/**
 * Returns a network in which each link has its own fixed delay, so the same link wins every race unless a hold delays it
 * (Burckhardt et al., A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs, ASPLOS 2010).
 */
function drawPriorities({ dice, servers }: ClusterEngine): NetworkProfile {
  const links = servers.flatMap((from) => servers.map((to) => `${from}>${to}`));
  const paced = (paceUs: number): NetworkProfile => ({ ...reliable, minUs: paceUs, maxUs: paceUs });
  const paces = links.map((link) => [link, paced(dice.int(reliable.minUs, unreliable.maxUs))] as const);
  return { ...reliable, name: "a mix of fast and slow links", links: Object.fromEntries(paces) };
}

/** Waits until a server's state changes. Returns that server, or a random one if nothing changed. */
async function nextStateChange(cluster: ClusterEngine): Promise<NodeId> {
  const { dice, servers } = cluster;
  const leader = cluster.claimant();
  const isLed = leader !== undefined && cluster.reachesMajority(leader);
  const watched =
    WATCHED[dice.pick(isLed ? (["save", "apply", "apply"] as const) : (["term", "lead", "lead"] as const))];
  const before = servers.map((id) => watched(cluster.server(id)));
  const changed = (): NodeId | undefined => servers.find((id) => watched(cluster.server(id)) !== before[id]);
  await cluster.reachEditable(
    "a server changes its state",
    () => changed() !== undefined,
    isLed ? HEARTBEAT_MS : ELECTION_MS,
  );
  const target = changed() ?? dice.pick(servers);
  if (dice.chance(500_000))
    await cluster.sleep(dice.int(1, dice.pick([ROUND_TRIP_MS, ROUND_TRIP_MS, 3 * HEARTBEAT_MS])));
  return target;
}
