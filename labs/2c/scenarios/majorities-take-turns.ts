import { scenario } from "raftlab/kit";
import { drawRoles } from "../../shared/cluster-steps";

/**
 * A different majority runs in each round. Two servers crash, then the other three, and then the first two restart
 * along with one of the three. Every majority includes a server that has all committed entries (Raft §5.4).
 */
export default scenario(
  "the majority keeps changing",
  {
    plan: "crash and restart servers so that changing majorities have to commit the commands.",
    points: 3,
    goals: ["recovery"],
    servers: 5,
    classic: true,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (let round = 0; round < 4; round++) {
      await demands.agree("set a");
      const [leader, a, b, ...followers] = await drawRoles(context);
      const three = [leader, ...followers];
      for (const id of [a, b]) cluster.crash(id);
      await demands.agree("set b");

      for (const id of three) cluster.crash(id);
      await cluster.restart(a, b);
      await cluster.sleep(1_000);
      await cluster.restart(cluster.rng.pick(three));
      await demands.agree("set c");
      await cluster.restart(...three);
    }
    await demands.agree("set a");
  },
);
