import type { Cluster } from "raftlab/kit";

/** Pauses all servers for `ms`, so that their clocks advance but nothing else happens. */
export async function skipTime(cluster: Cluster, ms: number): Promise<void> {
  for (const id of cluster.servers) cluster.pause(id);
  await cluster.sleep(ms);
  for (const id of cluster.servers) cluster.resume(id);
}
