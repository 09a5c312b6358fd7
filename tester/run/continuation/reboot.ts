/** Checks what the servers have saved: all of them crash and restart. */
import type { Stage } from "./stage";

export async function reboot(stage: Stage): Promise<void> {
  if (!stage.survivesCrashes) return;
  const { cluster, dice, servers } = stage;
  // A protocol that keeps its log in memory loses only as many servers as it tolerates.
  for (const id of dice.shuffle(servers)) cluster.crash(id);
  await stage.endFaults();
}
