import { scenario } from "raftlab/kit";
import { sleepBetween, splitOff, submitMany } from "../../shared/cluster-steps";
import { entryReplaced } from "../../shared/goals/replication";

/**
 * Followers have missing entries, extra entries, or both, as in Figure 7. The leader must make their logs match its own
 * (Raft §5.3).
 */
export default scenario(
  "the logs of Figure 7",
  {
    plan: "let four leaders in turn reach only a minority with their last entries, and then commit on all servers.",
    points: 4,
    goals: ["succession", entryReplaced],
    servers: 7,
    faults: ["disconnect", "partition"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (let round = 0; round < 4; round++) {
      const leader = await demands.leader();
      // The leader's next entries reach a few random servers, too few to commit. Then another server takes over.
      const few = cluster.rng.sample(cluster.except(leader), round % 3);
      splitOff(cluster, leader, ...few);
      await submitMany(context, leader, "set b", cluster.rng.int(1, 3));
      await sleepBetween(cluster, 20, 400);
      cluster.heal();
      cluster.disconnect(leader);
      const absent = cluster.rng.sample(cluster.except(leader), cluster.rng.int(0, 2));
      cluster.disconnect(...absent);
      await demands.agree("set c");
      cluster.heal();
    }
    await demands.agree("set d");
  },
);
