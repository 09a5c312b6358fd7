/** The context in which an episode of a random walk runs, and the steps that several episodes share. */
import type { ClusterEngine } from "../cluster/cluster";
import type { NodeId } from "../trace/event";
import { isUnsolicited } from "./steering";
import { ELECTION_MS, HEARTBEAT_MS, ROUND_TRIP_MS, type Walker } from "./walk-moves";

/** The features that a lab part has in addition to elections. */
export interface Features {
  commands: boolean;
  crashes: boolean;
  snapshots: boolean;
  clerks: boolean;
}

export interface Stage {
  cluster: ClusterEngine;
  walker: Walker;
  mayCrash: boolean;
  leader: NodeId;
  follower: NodeId;
  /** Submits commands, or starts clerk operations. */
  work: () => void | Promise<void>;
  /** Submits `count` commands or clerk operations to this server only. Their kind is random unless `kind` is given. */
  offer: (server: NodeId, count: number, kind?: "read" | "write") => Promise<void>;
  /** Immediately injects one random fault that affects `target`. */
  strike: (target: NodeId) => Promise<void>;
  /** Repeats `steps` times: waits for a server's state to change, and may then inject a random fault at that server. */
  wander: (steps: number) => Promise<void>;
}

export async function busy({ cluster, work }: Stage, rounds: number): Promise<void> {
  for (let i = 0; i < rounds; i++) {
    await work();
    await cluster.sleep(cluster.dice.int(1, 2 * ROUND_TRIP_MS));
  }
  cluster.beginRandomFault();
}

/** Returns a condition that holds once some server leads a later term than any current leader. */
function laterLeader(cluster: ClusterEngine): () => boolean {
  const ledTerm = (id: NodeId): number => (cluster.server(id).isLeader ? cluster.server(id).term : -1);
  const { servers } = cluster;
  const before = Math.max(...servers.map(ledTerm));
  return () => servers.some((id) => ledTerm(id) > before);
}

export async function nextLeader(cluster: ClusterEngine, isElected = laterLeader(cluster)): Promise<void> {
  await cluster.reachEditable("a new leader is elected", isElected, 2 * ELECTION_MS);
  cluster.beginRandomFault();
}

/** Waits until the server applies an entry beyond index `applied`. */
export async function nextApply(
  cluster: ClusterEngine,
  id: NodeId,
  applied = cluster.server(id).applied,
): Promise<void> {
  await cluster.reachEditable(
    "a server applies another entry",
    () => cluster.server(id).applied > applied,
    HEARTBEAT_MS,
  );
}

/** Connects the servers of `group` to each other, and isolates every other server. */
export function only(cluster: ClusterEngine, group: readonly NodeId[]): void {
  cluster.heal();
  cluster.partition(group, ...cluster.except(...group).map((id) => [id]));
}

/** Waits until the server starts an election. The `waiting` servers are paused in the meantime, so that it goes first. */
export async function campaign(cluster: ClusterEngine, id: NodeId, waiting: readonly NodeId[]): Promise<void> {
  const server = cluster.server(id);
  if (server.isLeader) await cluster.reachEditable("an old leader steps down", () => !server.isLeader, HEARTBEAT_MS);
  for (const other of waiting) cluster.pause(other);
  const asked = cluster.capture({ from: id, to: cluster.except(id), where: isUnsolicited });
  await cluster.reachEditable("the chosen server starts an election", () => asked.seen.length > 0, 2 * ELECTION_MS);
  asked.close();
  if (waiting.length > 0) await cluster.sleep(ROUND_TRIP_MS / 2);
  for (const other of waiting) cluster.resume(other);
}

/**
 * Holds an election in a bare majority that excludes `leader`, and lets `wanted` campaign first. `wanted` may still lose if its
 * log is behind, or if the protocol rotates leaders.
 * @param spare a server that votes only if there are too few others
 * @returns the new leader, as soon as it is elected
 */
export async function handOver(
  cluster: ClusterEngine,
  leader: NodeId,
  wanted: NodeId,
  spare?: NodeId,
): Promise<NodeId> {
  const others = cluster.dice.shuffle(cluster.except(leader, wanted));
  const voters = others.sort((a, b) => Number(a === spare) - Number(b === spare)).slice(0, cluster.majority - 1);
  const isElected = laterLeader(cluster);
  only(cluster, [wanted, ...voters]);
  await campaign(cluster, wanted, voters);
  await nextLeader(cluster, isElected);
  return cluster.claimant([wanted, ...voters]) ?? wanted;
}
