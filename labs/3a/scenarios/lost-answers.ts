import { reliable, scenario } from "raftlab/kit";
import { anotherServes } from "../../shared/change-of-leader";

/** The number of rounds. In the last one, the clients are disconnected for a long time. */
const ROUNDS = 3;

/** How long replies are dropped: long enough for several retries, each of which is committed. */
const SILENT_MS = 400;

/**
 * How long the clients are disconnected. It is over a minute, to catch servers that forget a request after that time and no
 * longer recognize its retry as a duplicate.
 */
const AWAY_MS = 65_000;

/**
 * All replies to two clients are lost for a while, so they don't learn that their operations succeeded. They retry, possibly at a
 * new leader, while a third client keeps working. Each append must happen exactly once.
 */
export default scenario(
  "lost replies",
  {
    points: 3,
    goals: ["failover"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "cut", "pause"],
  },
  async (stage) => {
    const { cluster, demands, clients } = stage;
    const [first, second, other] = await clients.several(3);
    for (const clerk of [first, second, other]) await clients.append(clerk, "k1", `(${clerk.id})`);
    for (let round = 0; round < ROUNDS; round++) {
      for (const id of cluster.servers) for (const clerk of [first, second]) cluster.cut(id, clerk.id);
      void first.append("k1", `(a${round})`);
      void second.append(cluster.dice.pick(["k1", "k2"]), `(b${round})`);
      await cluster.sleep(cluster.dice.int(5, 50));
      await clients.append(other, "k1", `(c${round})`);
      await cluster.sleep(cluster.dice.int(0, SILENT_MS));
      if (round === ROUNDS - 1) {
        cluster.disconnect(first.id, second.id);
        // Pause the servers, so that their clocks advance but nothing else happens.
        for (const id of cluster.servers) cluster.pause(id);
        await cluster.sleep(AWAY_MS);
        for (const id of cluster.servers) cluster.resume(id);
      }
      const leader = await demands.leader();
      const isDeposed = cluster.dice.chance(500_000);
      if (isDeposed) {
        cluster.disconnect(leader);
        await demands.leader();
        await clients.append(other, "k1", `(d${round})`);
      }
      cluster.heal();
      await clients.answered(first, second);
      await clients.get(first, "k1");
    }
    await anotherServes(stage, second);
    await clients.get(second, "k2");
  },
);
