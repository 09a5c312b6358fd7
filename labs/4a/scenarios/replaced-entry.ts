import { ARRIVAL_MS, reliable, scenario, SETTLE_MS } from "raftlab/kit";
import { allServersCount, increment, strand, submitAt } from "../../shared/counter/stories";

/** A deposed leader learns, at the same instant, of the new term and of the entries that replaced its own. */
export default scenario(
  "another entry is committed at a submit's index",
  {
    points: 12,
    goals: ["failover"],
    servers: 3,
    network: reliable,
    promises: ["hold", "partition"],
  },
  async (stage) => {
    const { cluster, clients } = stage;
    const [stranded, free] = await clients.several(2);
    for (let round = 0; round < 2; round++) {
      await increment(stage, free);
      await cluster.sleep(300);
      const leader = await strand(stage, stranded, free);
      await increment(stage, free, 2);
      await cluster.sleep(300);
      const news = cluster.hold({ from: cluster.except(leader), to: leader });
      cluster.heal();
      await cluster.reach("messages to the old leader are held", () => news.caught.length > 0, SETTLE_MS);
      submitAt(stage, stranded, leader, 2);
      await cluster.sleep(ARRIVAL_MS);
      cluster.release(news);
      await clients.answered(stranded);
    }
    await allServersCount(stage, free);
  },
);
