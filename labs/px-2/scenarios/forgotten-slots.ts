import { elect, reliable, scenario, SETTLE_MS } from "raftlab/kit";

/**
 * A server is disconnected while the others decide many slots and compact them. When it returns, it runs for leader before it has
 * caught up. It must catch up first, and must not propose anything for slots that are already decided (Paxos Made Moderately
 * Complex §4.2).
 */
export default scenario(
  "a candidate lacks slots that others have discarded",
  {
    points: 6,
    goals: ["succession"],
    servers: 3,
    network: reliable,
    snapshotEvery: 10,
    promises: ["disconnect", "pause", "snapshot"],
  },
  async ({ cluster, demands }) => {
    await demands.agree("set a");
    const leader = await demands.leader();
    const [away] = cluster.dice.shuffle(cluster.except(leader));
    cluster.disconnect(away);
    const entries = cluster.dice.int(11, 25);
    for (let i = 0; i < entries; i++) await demands.agree("set b");
    await cluster.sleep(SETTLE_MS);

    const [gone] = cluster.except(away, leader);
    cluster.disconnect(cluster.dice.chance(500_000) ? gone : leader);
    cluster.reconnect(away);
    await elect(cluster, away);
    await demands.agree("set c");
    cluster.heal();
    await demands.agree("set d");
  },
);
