import { drawCrash, ELECTION_GRACE_MS, everyoneRestarts, isUnsolicited, percent, scenario } from "raftlab/kit";
import { sleepBetween, submit } from "../../shared/cluster-steps";
import { crashesWithinAnEvent } from "../../shared/goals/crashes";

/**
 * The leader crashes. During the election that follows, voters and candidates crash in the middle of handling an event
 * (Raft §5.2).
 */
export default scenario(
  "crashes in the middle of elections",
  {
    plan: "crash the leader, and then crash and restart other servers while they choose a new one.",
    points: 3,
    goals: ["recovery", crashesWithinAnEvent],
    servers: 5,
    faults: ["crash", "crash within", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const { rng } = cluster;
    for (let round = 0; round < 5; round++) {
      const leader = await demands.leader();
      await submit(context, leader, "set a");
      cluster.crash(leader);
      for (const id of rng.sample(cluster.except(leader), rng.int(1, 4))) cluster.crashWithin(id, drawCrash(rng));
      // The random waits start with the election, however long the program's timeouts are.
      const asked = cluster.capture({ where: isUnsolicited });
      await cluster.waitUpTo(ELECTION_GRACE_MS, () => asked.seen.length > 0);
      asked.close();
      for (let i = 0; i < 3; i++) {
        await sleepBetween(cluster, 0, 150);
        const down = cluster.servers.filter((id) => !cluster.server(id).isUp);
        await cluster.restart(...down.filter(() => rng.chance(percent(60))));
      }
      cluster.callOffCrashes();
      await cluster.restart(...cluster.servers);
      await demands.agree("set b");
    }
    await everyoneRestarts(context);
  },
);
