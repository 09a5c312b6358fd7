import { scenario } from "raftlab/kit";
import { pickFollower, reboot, restartAll } from "../../shared/cluster-steps";

/**
 * Servers crash and restart from their saved state (Raft §5, Figure 2): first all servers, then the leader, then the
 * leader while the others continue, and then a follower while the others continue. A failure here points to how state
 * is saved or restored.
 */
export default scenario(
  "servers restart with their log",
  {
    plan: "restart all servers, then leaders, and then one other server, and commit commands in between.",
    points: 3,
    goals: ["recovery"],
    servers: 3,
    classic: true,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    await restartAll(cluster);
    await demands.agree("set b");

    const first = await demands.leader();
    await reboot(cluster, first);
    await demands.agree("set c");

    const second = await demands.leader();
    cluster.crash(second);
    await demands.agree("set d");
    await cluster.restart(second);
    await demands.agree("set e");

    const [, follower] = await pickFollower(context);
    cluster.crash(follower);
    const index = await demands.agree("set f");
    await cluster.restart(follower);
    await demands.applied(index);
    await demands.agree("set g");
  },
);
