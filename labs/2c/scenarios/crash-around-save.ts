import { drawCrash, everyoneRestarts, reliable, scenario } from "raftlab/kit";
import { crashesWithinAnEvent } from "../../shared/goals/crashes";

/**
 * With commands in flight, servers crash in the middle of handling an event: before a save, between a save and a
 * message, or between two messages. No committed entry may be lost (Raft §5.4.3).
 */
export default scenario(
  "crashes around each save",
  {
    summary: "The test set out to crash servers in the middle of an event, with commands in flight, and restart them.",
    points: 4,
    goals: ["recovery", crashesWithinAnEvent],
    servers: 3,
    network: reliable,
    faults: ["crash", "crash within", "restart"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    for (let round = 0; round < 6; round++) {
      const { dice } = cluster;
      const command = cluster.command("set a");
      const index = await demands.agree("set a", { command });
      const leader = await demands.leader();
      const victims = dice.sample(cluster.servers, dice.int(1, cluster.size));
      for (const id of victims) cluster.crashWithin(id, drawCrash(dice));
      for (let i = dice.int(1, 4); i > 0; i--) {
        await demands.tryAt(leader, cluster.command("set b"));
        await cluster.sleep(dice.int(0, 5));
      }
      await cluster.sleep(dice.int(0, 500));
      // Some servers restart before the others have crashed.
      await cluster.restart(...victims.slice(0, dice.int(0, victims.length)));
      await cluster.sleep(dice.int(0, 200));
      cluster.callOffCrashes();
      await cluster.restart(...cluster.servers);
      await demands.agree("set c");
      demands.holds(index, command);
    }
    await everyoneRestarts(stage);
  },
);
