/** Closing steps for any test. They check that the cluster can still change its leader. */
import { reliable, type Clerk, type ScenarioContext } from "raftlab/kit";

/** Disconnects the leader, waits for a new one, and reconnects the old one. */
export async function anotherLeads({ cluster, demands }: ScenarioContext): Promise<void> {
  const leader = await demands.leader();
  cluster.disconnect(leader);
  await demands.leader();
  cluster.reconnect(leader);
}

/**
 * Disconnects the leader. The next leader must have all committed entries, and append new ones after them (Raft
 * §5.4.3).
 */
export async function anotherLeaderCommits({ cluster, demands }: ScenarioContext): Promise<void> {
  const command = cluster.command("set t");
  const index = await demands.agree("set t", { command });
  const leader = await demands.leader();
  cluster.disconnect(leader);
  const next = await demands.agree("set u");
  if (next <= index) demands.at(index + 1, next);
  demands.holds(index, command);
  cluster.reconnect(leader);
}

/** Disconnects the leader. The next leader must accept a client's writes, and must have the earlier ones (Raft §8). */
export async function anotherServes({ cluster, demands, clients }: ScenarioContext, clerk: Clerk): Promise<void> {
  // Stop losing messages. A new leader may back up over a long log one entry at a time (Raft §5.3), and on a lossy
  // network it would be deposed before it finished.
  if (cluster.isLossy) cluster.become(reliable);
  await clients.append(clerk, "k9", "(v1)");
  const leader = await demands.leader();
  cluster.disconnect(leader);
  // Sometimes the read comes before the new leader's first write.
  if (cluster.dice.chance(500_000)) await clients.get(clerk, "k9");
  await clients.append(clerk, "k9", "(v2)");
  await clients.get(clerk, "k9");
  cluster.reconnect(leader);
}
