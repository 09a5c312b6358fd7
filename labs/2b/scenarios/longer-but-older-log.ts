import { scenario, untilNotDeposed } from "raftlab/kit";
import { askFirst } from "../../shared/candidates";
import { disconnectLeader, healAndAgree, sleepBetween, submit, submitMany } from "../../shared/cluster-steps";
import { formerLeaderAsks } from "../../shared/goals/replication";

/**
 * The number of entries that are committed first, in the old term. It is more than some programs send in one message.
 */
const MANY = 20;

/**
 * A server returns with many entries from an old term. Voters must compare logs by their last term first, and by length
 * only if the terms are equal (Raft §5.4.1).
 */
export default scenario(
  "a longer but older log",
  {
    plan: "give a cut-off leader six commands, commit two without it, and then let it ask for votes first.",
    points: 3,
    goals: ["succession", formerLeaderAsks],
    servers: 3,
    faults: ["disconnect", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const first = await demands.leader();
    for (let i = 1; i < MANY; i++) await submit(context, first, "set a");
    await demands.agree("set a");
    const old = await disconnectLeader(context);
    await submitMany(context, old, "set b", 6);
    await demands.agree("set c");
    await demands.agree("set c");
    const leader = await demands.leader();
    await sleepBetween(cluster, 0, 500);

    cluster.disconnect(leader);
    cluster.reconnect(old);
    await untilNotDeposed(cluster, old);
    await askFirst(cluster, old, cluster.except(old, leader)[0]);
    await demands.agree("set d");
    await healAndAgree(context, "set e");
  },
);
