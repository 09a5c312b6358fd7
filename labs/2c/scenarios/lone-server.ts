import { scenario } from "raftlab/kit";
import { agreeOnNew, sleepBetween } from "../../shared/cluster-steps";

/**
 * A single server can't recover its log from a peer, so it must have saved everything that it committed (Raft §5,
 * Figure 2).
 */
export default scenario(
  "a cluster of one restarts",
  {
    plan: "crash and restart a single server five times, and commit commands in between.",
    points: 4,
    goals: ["recovery"],
    servers: 1,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const committed = new Map<number, string>();
    for (let round = 0; round < 5; round++) {
      for (let i = cluster.rng.int(1, 3); i > 0; i--) {
        const { index, command } = await agreeOnNew(context, "set a");
        committed.set(index, command);
        demands.at(committed.size, index);
      }
      cluster.crash(0);
      await sleepBetween(cluster, 0, 300);
      await cluster.restart(0);
    }
    await demands.agree("set b");
    for (const [index, command] of committed) demands.holds(index, command);
  },
);
