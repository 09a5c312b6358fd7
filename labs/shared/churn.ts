/** Crashes, disconnections and leader changes while clients submit commands. */
import { everyoneRestarts, percent, reliable, type ScenarioContext } from "raftlab/kit";
import { sleepBetween } from "./cluster-steps";

const CLIENTS = 3;
const ROUNDS = 10;
const ROUND_MS = 700;

/** How long a client waits for its command to be committed before it gives up. */
const PATIENCE_MS = 400;

/** A command that a client saw committed. */
interface Committed {
  index: number;
  command: string;
}

/**
 * Clients submit commands to any server that accepts them, while servers randomly crash, restart, disconnect and
 * reconnect. At the end all servers restart, and each command that a client saw committed must still be at its index.
 */
export async function churn(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  let isOver = false;
  const clients = Promise.all(Array.from({ length: CLIENTS }, () => client(context, () => isOver)));
  const { rng } = cluster;
  for (let round = 0; round < ROUNDS; round++) {
    if (rng.chance(percent(20))) cluster.disconnect(rng.pick(cluster.servers));
    if (rng.chance(percent(50))) {
      const back = rng.pick(cluster.servers);
      await cluster.restart(back);
      cluster.reconnect(back);
    }
    if (rng.chance(percent(20))) cluster.crash(rng.pick(cluster.servers));
    await sleepBetween(cluster, ROUND_MS / 2, (ROUND_MS * 3) / 2);
  }
  isOver = true;
  const committed = (await clients).flat();

  cluster.heal();
  await cluster.restart(...cluster.servers);
  cluster.become(reliable);
  await demands.agree("set x");
  await everyoneRestarts(context);
  for (const { index, command } of committed) demands.holds(index, command);
}

/** Submits one command after another to any server that accepts it. Returns the commands that it saw committed. */
async function client({ cluster, demands }: ScenarioContext, isOver: () => boolean): Promise<Committed[]> {
  const committed: Committed[] = [];
  while (!isOver()) {
    const command = cluster.command("set p");
    let index: number | undefined;
    for (const id of cluster.servers) index = (await demands.tryAt(id, command))?.index ?? index;
    const isThere = (): boolean =>
      cluster.servers.some((id) => cluster.server(id).commands.get(index!) === JSON.stringify(command));
    if (index !== undefined && (await cluster.reach("a client sees its command committed", isThere, PATIENCE_MS)))
      committed.push({ index, command });
    await sleepBetween(cluster, 50, 250);
  }
  return committed;
}
