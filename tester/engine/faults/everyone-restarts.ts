import { engineOf } from "../cluster/cluster";
import type { Demands } from "../cluster/demands";
import type { Cluster } from "../cluster/verbs";

/**
 * Crashes and restarts all servers, and requires that a previously committed command survives (Raft §5.4.3). The
 * servers crash together, or one at a time if the protocol keeps its log only in memory.
 */
export async function everyoneRestarts({ cluster, demands }: { cluster: Cluster; demands: Demands }): Promise<void> {
  const command = cluster.command("set before_end");
  const index = await demands.agree("set before_end", { command });
  for (const group of engineOf(cluster).crashGroups) {
    for (const id of group) cluster.crash(id);
    await cluster.restart(...group);
  }
  await demands.agree("set next");
  demands.holds(index, command);
}
