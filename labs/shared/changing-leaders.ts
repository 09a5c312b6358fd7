import type { Cluster, Demands } from "raftlab/kit";

/** Disconnects and reconnects leaders at random times, always with commands in flight. */
export async function storm(cluster: Cluster, demands: Demands, rounds: number): Promise<void> {
  for (let round = 0; round < rounds; round++) {
    const leader = await demands.leader();
    for (let i = cluster.dice.int(1, 4); i > 0; i--) {
      await demands.tryAt(leader, cluster.command("set v"));
      await cluster.sleep(cluster.dice.int(0, 40));
    }
    cluster.disconnect(leader);
    await cluster.sleep(cluster.dice.int(0, 900));
    if (cluster.dice.chance(500_000)) await demands.agree("set w");
    cluster.reconnect(leader);
    await cluster.sleep(cluster.dice.int(0, 200));
  }
}
