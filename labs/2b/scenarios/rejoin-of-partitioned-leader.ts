import { scenario } from "raftlab/kit";
import { disconnectLeader, submitMany } from "../../shared/cluster-steps";

/**
 * A leader accepts commands while it is disconnected. When it returns, it must replace them with the majority's entries
 * (Raft §5.3).
 */
export default scenario(
  "a partitioned leader rejoins",
  {
    plan: "give commands to a cut-off leader, commit without it, and bring it back in place of its successor.",
    points: 3,
    goals: ["succession"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const first = await disconnectLeader(context);
    await submitMany(context, first, "set b", 3);
    await demands.agree("set c");

    const second = await disconnectLeader(context);
    cluster.reconnect(first);
    await demands.agree("set d");

    cluster.reconnect(second);
    await demands.agree("set e");
    await demands.agree("set e");
  },
);
