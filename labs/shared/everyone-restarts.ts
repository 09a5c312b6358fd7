import type { ScenarioContext } from "raftlab/kit";

/**
 * All servers crash at once and come back: what was committed before is committed still (Raft §5.4.3), and was on their
 * disks. Whatever a test of crashes has been about before: who passes it comes back from the disk.
 */
export async function everyoneRestarts({ cluster, demands }: ScenarioContext): Promise<void> {
  const command = cluster.command("before the end");
  const index = await demands.agree("before the end", { command });
  for (const group of cluster.crashGroups) {
    for (const id of group) cluster.crash(id);
    await cluster.restart(...group);
  }
  await demands.agree("after it");
  demands.holds(index, command);
}
