import { elect, scenario } from "raftlab/kit";
import { agreeOnNew, disconnectLeader, healAndAgree, submitMany } from "../../shared/cluster-steps";
import { formerLeaderAsks } from "../../shared/goals/replication";

/**
 * A leader appends entries that no other server has. A new leader replaces them with fewer entries, and then commits
 * more while the old leader is disconnected. When the old leader asks for votes, it must describe its current log, not
 * the longer one that it once had (Raft §5.3, §5.4.1).
 */
export default scenario(
  "a server with a truncated log asks for votes",
  {
    plan: "replace a former leader's entries with fewer, let it fall behind again, and let it start an election.",
    points: 2,
    goals: ["succession", formerLeaderAsks],
    servers: 3,
    faults: ["disconnect", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const old = await disconnectLeader(context);
    await submitMany(context, old, "set b", cluster.rng.int(6, 12));
    await demands.agree("set c");
    cluster.reconnect(old);
    await demands.agree("set d");

    cluster.disconnect(old);
    const { index, command } = await agreeOnNew(context, "set e");
    await disconnectLeader(context);
    cluster.reconnect(old);
    await elect(cluster, old);
    await demands.agree("set f");
    demands.holds(index, command);
    await healAndAgree(context, "set g");
  },
);
