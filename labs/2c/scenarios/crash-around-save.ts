import { drawCrash, everyoneRestarts, scenario } from "raftlab/kit";
import { agreeOnNew, sleepBetween, submit } from "../../shared/cluster-steps";
import { crashesWithinAnEvent } from "../../shared/goals/crashes";

/**
 * With commands in flight, servers crash in the middle of handling an event: before a save, between a save and a
 * message, or between two messages. No committed entry may be lost (Raft §5.4.3).
 */
export default scenario(
  "crashes around each save",
  {
    plan: "crash servers in the middle of an event, with commands in flight, and restart them.",
    points: 4,
    goals: ["recovery", crashesWithinAnEvent],
    servers: 3,
    faults: ["crash", "crash within", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (let round = 0; round < 6; round++) {
      const { rng } = cluster;
      const { index, command } = await agreeOnNew(context, "set a");
      const leader = await demands.leader();
      const victims = rng.sample(cluster.servers, rng.int(1, cluster.size));
      for (const id of victims) cluster.crashWithin(id, drawCrash(rng));
      for (let i = rng.int(1, 4); i > 0; i--) {
        await submit(context, leader, "set b");
        await sleepBetween(cluster, 0, 5);
      }
      await sleepBetween(cluster, 0, 500);
      // Some servers restart before the others have crashed.
      await cluster.restart(...victims.slice(0, rng.int(0, victims.length)));
      await sleepBetween(cluster, 0, 200);
      cluster.callOffCrashes();
      await cluster.restart(...cluster.servers);
      await demands.agree("set c");
      demands.holds(index, command);
    }
    await everyoneRestarts(context);
  },
);
