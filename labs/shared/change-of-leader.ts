import { reliable, type Clerk, type ScenarioContext } from "raftlab/kit";

/**
 * The leader goes away, another is elected in its place, and the first comes back. Whatever a test has been about before:
 * who passes it can elect again.
 */
export async function anotherLeads({ cluster, demands }: ScenarioContext): Promise<void> {
  const leader = await demands.leader();
  cluster.disconnect(leader);
  await demands.leader();
  cluster.reconnect(leader);
}

/** The leader goes away; another has all that was agreed on, goes on after it, and the first hears of that (Raft §5.4.3). */
export async function anotherGoesOn({ cluster, demands }: ScenarioContext): Promise<void> {
  const command = cluster.command("handed on");
  const index = await demands.agree("handed on", { command });
  const leader = await demands.leader();
  cluster.disconnect(leader);
  const next = await demands.agree("by another leader");
  if (next <= index) demands.at(index + 1, next);
  demands.holds(index, command);
  cluster.reconnect(leader);
}

/** The leader goes away; another takes what a client writes, and knows what was written before (Raft §8). */
export async function anotherServes({ cluster, demands, clients }: ScenarioContext, clerk: Clerk): Promise<void> {
  // A new leader may back up over a long log one entry at a time (Raft §5.3). Under loss it would be deposed before it is done.
  if (cluster.isLossy) cluster.become(reliable);
  await clients.append(clerk, "handed on", "(by one leader)");
  const leader = await demands.leader();
  cluster.disconnect(leader);
  // Before it has taken anything itself, too.
  if (cluster.dice.chance(500_000)) await clients.get(clerk, "handed on");
  await clients.append(clerk, "handed on", "(by another)");
  await clients.get(clerk, "handed on");
  cluster.reconnect(leader);
}
