import { ELECTION_GRACE_MS, scenario, SETTLE_MS } from "raftlab/kit";
import { anotherLeaderCommits, disconnectFollower, submit } from "../../shared/cluster-steps";

/**
 * With one follower disconnected, the majority keeps committing. With both disconnected, nothing may be committed (Raft
 * §5.3).
 */
export default scenario(
  "progressive failure of followers",
  {
    plan: "cut off the leader's two peers one after the other, and submit commands at each step.",
    points: 3,
    goals: ["succession"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const [, one] = await disconnectFollower(context);
    await demands.agree("set b");
    await cluster.sleep(SETTLE_MS);
    await demands.agree("set c");

    // The leader may have changed in the meantime.
    const remaining = await demands.leader();
    cluster.disconnect(...cluster.except(one));
    cluster.reconnect(remaining);
    const command = cluster.command("set d");
    const started = await demands.tryAt(remaining, command);
    if (started !== undefined) await demands.notApplied([command], ELECTION_GRACE_MS);
    // The followers are isolated, so they are candidates by now. A candidate must not claim to be leader.
    for (const server of cluster.servers) await submit(context, server, "set e");
    cluster.heal();
    await anotherLeaderCommits(context);
  },
);
