import { scenario } from "raftlab/kit";
import { agreeOnNew, sleepBetween, submitMany } from "../../shared/cluster-steps";

/**
 * All servers repeatedly crash at once, with commands in flight. Committed entries must stay committed (Raft §5.4.3).
 */
export default scenario(
  "all servers crash at once, repeatedly",
  {
    plan: "crash and restart the servers in six rounds, with commands in flight.",
    points: 5,
    goals: ["recovery"],
    servers: 3,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (let round = 0; round < 6; round++) {
      const { index, command } = await agreeOnNew(context, "set a");
      const leader = await demands.leader();
      await submitMany(context, leader, "set b", cluster.rng.int(0, 3));
      await sleepBetween(cluster, 0, 6);
      for (const id of cluster.servers) cluster.crash(id);
      for (const id of cluster.rng.shuffle(cluster.servers)) {
        await sleepBetween(cluster, 0, 200);
        await cluster.restart(id);
      }
      await demands.agree("set c");
      demands.holds(index, command);
    }
  },
);
