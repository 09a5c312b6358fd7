import { scenario, SETTLE_MS } from "raftlab/kit";
import { anotherLeaderCommits, disconnectFollower } from "../../shared/cluster-steps";

/**
 * A majority keeps committing while a follower is disconnected, and the follower catches up when it returns (Raft
 * §5.3). No server crashes and the network is otherwise reliable, so a failure here points to replication or catch-up.
 */
export default scenario(
  "agreement despite a disconnected follower",
  {
    plan: "commit commands while one server is cut off, and more after it returns.",
    points: 3,
    goals: ["succession"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");

    const [, absent] = await disconnectFollower(context);
    await demands.agree("set b");
    await demands.agree("set b");
    await cluster.sleep(SETTLE_MS); // give an unnecessary election time to happen
    await demands.agree("set c");
    await demands.agree("set c");

    cluster.reconnect(absent);
    await demands.agree("set d");
    await cluster.sleep(SETTLE_MS);
    await demands.agree("set e");
    await anotherLeaderCommits(context);
  },
);
