import { ARRIVAL_MS, scenario } from "raftlab/kit";
import { drawRoles } from "../../shared/cluster-steps";
import { followerIsSoleHolder, leaderIsSoleHolder } from "../../shared/goals/crashes";

/**
 * The leader and one follower commit without the third server, and then both crash. One of them restarts, and can reach
 * only the third server, which is behind (Raft §5.3). That is first the follower, and then the leader.
 */
export default scenario(
  "a partitioned pair crashes",
  {
    plan: "commit a command on two of three servers, crash both, and let one of them go on with the third.",
    points: 3,
    goals: ["recovery", followerIsSoleHolder, leaderIsSoleHolder],
    servers: 3,
    classic: true,
    faults: ["disconnect", "crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (const back of ["follower", "leader"]) {
      const [leader, mate, lagging] = await drawRoles(context);
      cluster.disconnect(lagging);
      const index = await demands.agree("set b");

      for (const id of [leader, mate]) cluster.crash(id);
      // Their last messages must not reach the third server.
      await cluster.sleep(ARRIVAL_MS);
      cluster.reconnect(lagging);
      await cluster.restart(back === "leader" ? leader : mate);
      await demands.agree("set c");
      await demands.applied(index);

      await cluster.restart(leader, mate);
      await demands.agree("set d");
    }
  },
);
