import { scenario } from "raftlab/kit";
import { disconnectLeader } from "../../shared/cluster-steps";
import { allServersCount, increment } from "../../shared/counter/steps";

/**
 * The leader is disconnected, the others continue, and the old leader later catches up. Corresponds to MIT's
 * TestLeaderFailure4A.
 */
export default scenario(
  "the leader is cut off",
  {
    plan: "cut off the leader and bring it back, and check the servers' counts each time.",
    points: 8,
    goals: ["failover"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerk = await clients.clerk();
    await increment(context, clerk);
    const leader = await disconnectLeader(context);
    await allServersCount(context, clerk);
    cluster.reconnect(leader);
    await allServersCount(context, clerk);
  },
);
