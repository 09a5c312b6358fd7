/** Injects a random schedule of network and server faults into a running scenario. */
import { percent } from "../sim/random";
import { engineOf, type ClusterEngine } from "../cluster/cluster";
import type { Cluster } from "../cluster/verbs";
import type { NodeId } from "../trace/event";
import type { Message } from "../net/message";
import { reliable, type NetworkProfile } from "../net/profile";
import { drawCrash } from "./crash-plans";

/** The options of `swarm`. */
export interface SwarmOptions {
  /** The number of random faults. */
  steps: number;
  /** Whether to submit commands between the faults. */
  commands: boolean;
  /** Whether to crash servers too. A crashed server restarts after a random time. */
  crashes?: boolean | undefined;
}

/** The kinds of fault that a swarm chooses from. */
const KINDS = [
  "disconnect leader",
  "disconnect server",
  "partition",
  "one-way cut",
  "pause",
  "hold messages",
  "old requests",
  "heal",
] as const;
const CRASHES = ["crash", "crash mid-event", "crash after commit", "crash all"] as const;
type SwarmKind = (typeof KINDS)[number] | (typeof CRASHES)[number];

/** The faults that `swarm` injects even if `crashes` is off. List them in a scenario's `faults`. */
export const SWARM_FAULTS = [
  "disconnect",
  "partition",
  "cut",
  "hold",
  "echo",
  "lose",
  "duplicate",
  "delay",
  "pause",
] as const;

/** The additional faults that `swarm` injects if `crashes` is set. */
export const SWARM_CRASHES = ["crash", "crash within", "restart"] as const;

/** The probability that a crashed server restarts at each step of the schedule. */
const RESTART_PPM = percent(30);

/** The maximum number of old requests that one fault delivers again. */
const OLD_REQUESTS = 12;

/** How long to wait for a commit before crashing the leader anyway. A healthy cluster commits within this time. */
const COMMIT_WITHIN_MS = 100;

/**
 * The ranges for the gap between two faults, in ms. A gap is usually shorter than an election, but sometimes longer.
 */
const GAPS_MS = [
  [0, 30],
  [30, 300],
  [300, 1_200],
] as const;

/**
 * Runs a random schedule of faults. Each run omits some kinds of fault, so the remaining kinds occur in longer streaks
 * (swarm testing). At the end, a random majority is healthy on a reliable network and all other servers are
 * disconnected, so the scenario can require progress. If the voters change, all servers are healthy.
 */
export async function swarm(target: Cluster, options: SwarmOptions): Promise<void> {
  const cluster = engineOf(target);
  const { rng } = cluster;
  const kinds = drawKinds(cluster, options);
  cluster.step(`random faults: ${kinds.join(", ")}`);
  cluster.become(drawProfile(cluster));
  const requests = cluster.capture({ from: cluster.servers, to: cluster.servers, part: "request" });
  for (let step = 0; step < options.steps; step++) {
    cluster.beginRandomFault();
    if (options.commands) await submitRandomCommands(cluster);
    if (options.crashes === true) await restartRandomServers(cluster);
    const kind = rng.pick(kinds);
    if (kind === "crash after commit") await crashAfterCommit(cluster, options);
    else await inject(cluster, kind, requests.seen);
    const [low, high] = rng.pick(GAPS_MS);
    await cluster.sleep(rng.int(low, high));
  }
  requests.close();
  if (options.crashes === true) await endCrashes(cluster);
  healMajority(cluster);
}

/** Chooses the kinds of fault for one run. If crashes are enabled, at least one kind of crash is included. */
function drawKinds({ rng }: ClusterEngine, { crashes = false }: SwarmOptions): readonly SwarmKind[] {
  if (!crashes) return rng.sample(KINDS, rng.int(2, KINDS.length));
  const kinds = rng.sample(KINDS, rng.int(0, KINDS.length));
  return [...kinds, ...rng.sample(CRASHES, rng.int(1, CRASHES.length))];
}

/** Returns a random network profile, which may delay, lose, duplicate and reorder messages. */
function drawProfile({ rng }: ClusterEngine): NetworkProfile {
  const maybe = (ppm: number): number => (rng.chance(percent(50)) ? rng.int(0, ppm) : 0);
  return {
    name: "randomized",
    minUs: reliable.minUs,
    maxUs: rng.chance(percent(50)) ? rng.int(2_000, 60_000) : reliable.maxUs,
    losePpm: maybe(percent(20)),
    duplicatePpm: maybe(percent(50)),
    duplicateWithinUs: rng.int(1_000, 1_000_000),
    longPpm: maybe(percent(40)),
    longUs: rng.int(10_000, 1_500_000),
  };
}

async function submitRandomCommands(cluster: ClusterEngine): Promise<void> {
  const { rng } = cluster;
  for (const id of cluster.servers) {
    // Followers occasionally get commands too, to check that they don't claim to be leader.
    if (rng.chance(cluster.server(id).isLeader ? percent(70) : percent(10))) {
      for (let i = rng.int(1, 3); i > 0; i--) await cluster.start(id, cluster.command("set id"));
    }
  }
}

async function restartRandomServers(cluster: ClusterEngine): Promise<void> {
  const restarted = cluster.servers.filter((id) => !cluster.server(id).isUp && cluster.rng.chance(RESTART_PPM));
  if (restarted.length > 0) await cluster.restart(...restarted);
}

async function endCrashes(cluster: ClusterEngine): Promise<void> {
  cluster.callOffCrashes();
  if (cluster.differences.forgets !== undefined) {
    // Heal the network first, because a server that has lost its log needs the other servers in order to recover.
    cluster.become(reliable);
    cluster.heal();
  }
  await cluster.restart(...cluster.servers);
}

async function inject(
  cluster: ClusterEngine,
  kind: Exclude<SwarmKind, "crash after commit">,
  requests: readonly Message[],
): Promise<void> {
  const { rng } = cluster;
  const leader = cluster.claimant();
  switch (kind) {
    case "disconnect leader":
      if (leader !== undefined) return disconnectOrReconnect(cluster, leader);
      return;
    case "disconnect server":
      return disconnectOrReconnect(cluster, rng.pick(cluster.servers));
    case "partition": {
      const order = rng.shuffle(cluster.servers);
      const split = rng.int(1, cluster.size - 1);
      return cluster.partition(order.slice(0, split), order.slice(split));
    }
    case "one-way cut": {
      const [from, to] = rng.sample(cluster.servers, 2);
      return rng.chance(percent(60)) ? cluster.cut(from, to) : cluster.mend(from, to);
    }
    case "pause": {
      const id = leader !== undefined && rng.chance(percent(60)) ? leader : rng.pick(cluster.servers);
      cluster.pause(id);
      await cluster.sleep(rng.int(10, 1_500));
      return cluster.resume(id);
    }
    case "hold messages": {
      const from = leader !== undefined && rng.chance(percent(50)) ? leader : rng.pick(cluster.servers);
      const hold = cluster.hold(rng.pick([{ from }, { to: from, part: "answer" }, { to: from }]));
      await cluster.sleep(rng.int(10, 1_500));
      return cluster.release(hold, (caught) => (rng.chance(percent(50)) ? caught : rng.shuffle(caught)));
    }
    case "old requests":
      return redeliverRandomRequests(cluster, requests);
    case "heal":
      return cluster.heal();
    case "crash":
      return cluster.crash(pickVictim(cluster, leader));
    case "crash mid-event":
      return cluster.crashWithin(pickVictim(cluster, leader), drawCrash(rng));
    case "crash all": {
      for (const id of cluster.servers) cluster.crash(id);
      const restarted = rng.sample(cluster.servers, rng.int(1, cluster.size));
      await cluster.sleep(rng.int(0, 100));
      await cluster.restart(...restarted);
    }
  }
}

export async function redeliverRandomRequests(cluster: ClusterEngine, requests: readonly Message[]): Promise<void> {
  const { rng } = cluster;
  if (requests.length === 0) return;
  const again = Array.from({ length: rng.int(1, OLD_REQUESTS) }, () => rng.pick(requests));
  await cluster.deliverAgain(again, { thenWaitMs: 1 });
}

/**
 * Crashes the leader, and possibly one other server, right after a commit, to test that a majority saved the entry
 * first.
 */
async function crashAfterCommit(cluster: ClusterEngine, { commands }: SwarmOptions): Promise<void> {
  const leader = cluster.claimant();
  if (leader === undefined) return;
  const { applied } = cluster.server(leader);
  if (commands) await cluster.start(leader, cluster.command("set id"));
  await cluster.reach(
    "the leader commits before it crashes",
    () => cluster.server(leader).applied > applied,
    COMMIT_WITHIN_MS,
  );
  for (const id of [leader, ...cluster.rng.sample(cluster.except(leader), cluster.rng.int(0, 1))]) cluster.crash(id);
}

function pickVictim({ rng, servers }: ClusterEngine, leader: NodeId | undefined): NodeId {
  return leader !== undefined && rng.chance(percent(40)) ? leader : rng.pick(servers);
}

function disconnectOrReconnect(cluster: ClusterEngine, id: NodeId): void {
  if (cluster.rng.chance(percent(50))) cluster.disconnect(id);
  else cluster.reconnect(id);
}

/** Connects a random majority over a reliable network, and disconnects all other servers. */
function healMajority(cluster: ClusterEngine): void {
  const count = cluster.rng.int(cluster.majority, cluster.size);
  const members = cluster.rng.sample(cluster.servers, count);
  // If the voters change, a number of servers says nothing about a majority.
  const outside = cluster.votersOf().mayChange ? [] : cluster.except(...members);
  cluster.become(reliable);
  cluster.heal();
  if (outside.length > 0) cluster.disconnect(...outside);
}
