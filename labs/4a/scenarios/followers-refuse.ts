import { scenario, SETTLE_MS } from "raftlab/kit";
import { drawRoles, splitOff } from "../../shared/cluster-steps";
import { allServersCount, increment, submitAt } from "../../shared/counter/steps";
import { nonLeaderIsAsked } from "../../shared/goals/service-leaders";

/** Sends submits to a follower, and to a partitioned server that has become a candidate. */
export default scenario(
  "followers and candidates reject submits",
  {
    summary: "The test's plan: send submits to a follower and to a server that is partitioned from its peers.",
    points: 6,
    goals: ["service", nonLeaderIsAsked],
    servers: 3,
    faults: ["partition"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [clerk, other] = await clients.several(2);
    await increment(context, clerk);
    const [, follower, candidate] = await drawRoles(context);
    splitOff(cluster, candidate);
    await cluster.sleep(SETTLE_MS);
    submitAt(context, clerk, follower, 2);
    submitAt(context, other, candidate, 2);
    await clients.answered();
    cluster.heal();
    await allServersCount(context, clerk);
  },
);
