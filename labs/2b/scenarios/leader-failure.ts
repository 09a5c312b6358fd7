import { ELECTION_GRACE_MS, scenario, SETTLE_MS } from "raftlab/kit";
import { disconnectLeader, submit } from "../../shared/cluster-steps";

/**
 * With the leader disconnected, the others keep committing. With the next leader disconnected too, nothing may be
 * committed (Raft §5.3).
 */
export default scenario(
  "failure of leaders",
  {
    plan: "cut off two leaders in a row, and submit commands at each step.",
    points: 2,
    goals: ["succession"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    await disconnectLeader(context);
    await demands.agree("set b");
    await cluster.sleep(SETTLE_MS);
    await demands.agree("set c");

    await disconnectLeader(context);
    const commands = cluster.servers.map(() => cluster.command("set d"));
    for (const server of cluster.servers) await demands.tryAt(server, commands[server]);
    await demands.notApplied(commands, ELECTION_GRACE_MS);
    // An isolated follower is a candidate by now. A candidate must not claim to be leader.
    for (const server of cluster.servers) await submit(context, server, "set e");
  },
);
