import { scenario } from "raftlab/kit";
import { restartAll } from "../../shared/cluster-steps";
import { allServersCount, increment, submitAt } from "../../shared/counter/steps";

/** In a cluster of one, Raft may commit an entry before `start` has returned. */
export default scenario(
  "a single server",
  {
    plan: "send submits to a single server, one by one and then five at once, and restart it.",
    points: 4,
    goals: ["service"],
    servers: 1,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerk = await clients.clerk();
    await increment(context, clerk, 3);
    submitAt(context, clerk, 0, 5);
    await clients.answered(clerk);
    await restartAll(cluster);
    await allServersCount(context, clerk);
  },
);
