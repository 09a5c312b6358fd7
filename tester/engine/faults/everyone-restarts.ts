/** The last step of a test of crashes. */
import { engineOf } from "../cluster/cluster";
import type { Demands } from "../cluster/demands";
import type { Cluster } from "../cluster/verbs";

/**
 * Crashes and restarts all servers, and demands that a command committed before is still there (Raft §5.4.3). They crash at
 * once, or one after another if the protocol keeps its log in memory.
 */
export async function everyoneRestarts({ cluster, demands }: { cluster: Cluster; demands: Demands }): Promise<void> {
  const command = cluster.command("before the end");
  const index = await demands.agree("before the end", { command });
  for (const group of engineOf(cluster).crashGroups) {
    for (const id of group) cluster.crash(id);
    await cluster.restart(...group);
  }
  await demands.agree("after it");
  demands.holds(index, command);
}
