import { scenario } from "raftlab/kit";
import { sleepBetween, splitOff } from "../../shared/cluster-steps";
import { takeTurns } from "../../shared/lock/steps";
import { anotherServes } from "../../shared/replicated/index";

/** Clients take turns holding the lock from Lab 1B, while one leader after another is partitioned. */
export default scenario(
  "the lock on the replicated store",
  {
    plan: "let three clients take turns with the lock while two leaders in a row are partitioned away.",
    points: 4,
    goals: ["failover"],
    servers: 3,
    faults: ["partition", "disconnect"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    await takeTurns(context, 3, 4, async () => {
      for (let round = 0; round < 2; round++) {
        const leader = await demands.leader();
        await sleepBetween(cluster, 50, 250);
        splitOff(cluster, leader);
        await demands.leader();
        cluster.heal();
      }
    });
    await anotherServes(context, await clients.clerk(), ["k"]);
  },
);
