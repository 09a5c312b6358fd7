import type { ScenarioContext } from "raftlab/kit";
import { submitMany } from "./cluster-steps";
import { smallAtRest, SNAPSHOT_EVERY, twoSnapshots } from "./compaction";

/** How a server is removed from the cluster. */
export type Absence = "disconnect" | "crash";

/**
 * MIT's snapshot test. In each round, one server is down or disconnected while the others commit past a
 * snapshot. In every third round, that server is the leader. It must then catch up from the snapshot and the entries
 * after it.
 */
export async function catchingUp(context: ScenarioContext, absence: Absence, rounds = 4): Promise<void> {
  const { cluster, demands } = context;
  await demands.agree("set p");
  for (let round = 0; round < rounds; round++) {
    const leader = await demands.leader();
    const victim = round % 3 === 1 ? leader : cluster.rng.pick(cluster.except(leader));
    cluster[absence](victim);
    await demands.agree("set q");
    const sender = await demands.leader();
    const many = cluster.rng.int(SNAPSHOT_EVERY / 2, SNAPSHOT_EVERY + SNAPSHOT_EVERY / 2);
    await submitMany(context, sender, "set q", many);
    await demands.agree("set r");
    if (absence === "crash") await cluster.restart(victim);
    else cluster.reconnect(victim);
    await demands.agree("set s");
  }
  await twoSnapshots(context);
  await smallAtRest(context);
}
