/** A step that restarts all servers, to test what they have saved. */
import type { Cluster } from "raftlab/kit";

/** Crashes all servers at once, and restarts them. */
export async function restartAll(cluster: Cluster): Promise<void> {
  for (const id of cluster.servers) cluster.crash(id);
  await cluster.restart(...cluster.servers);
}
