import type { Cluster } from "../cluster/verbs";

/** The servers are up for a random time in this range, and then down for up to {@link DOWN_MS}. */
const UP_MS = [400, 1_200] as const;
const DOWN_MS = 800;

/** Crashes and restarts all servers together, `rounds` times, at random times. */
export async function blackouts(cluster: Cluster, rounds: number): Promise<void> {
  for (let round = 0; round < rounds; round++) {
    await cluster.sleep(cluster.rng.int(...UP_MS));
    await blackout(cluster, cluster.rng.int(0, DOWN_MS));
  }
}

async function blackout(cluster: Cluster, downMs: number): Promise<void> {
  cluster.callOffCrashes();
  for (const id of cluster.servers) cluster.crash(id);
  await cluster.sleep(downMs);
  await cluster.restart(...cluster.servers);
}
