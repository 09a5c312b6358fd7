import { scenario } from "raftlab/kit";
import { restartAll } from "../../shared/cluster-steps";
import { allServersCount, increment, submitAt } from "../../shared/counter/steps";
import { leaderCrashes } from "../../shared/goals/service-leaders";

/**
 * All servers crash with submits in flight. New submits wait while the old entries are replayed, and must not return
 * the old entries' results. Corresponds to MIT's TestRestartSubmit4A.
 */
export default scenario(
  "new submits wait while old entries are replayed",
  {
    plan: "restart all servers with submits in flight, and send new submits to the next leader.",
    points: 10,
    goals: ["recovery", leaderCrashes],
    servers: 3,
    classic: true,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const [clerk, other] = await clients.several(2);
    for (const crashAfterMs of [1, 2, 3, 4]) {
      await increment(context, clerk, 2);
      submitAt(context, other, await demands.leader(), 5);
      await cluster.sleep(crashAfterMs);
      await restartAll(cluster);
      await clients.answered(other);
      submitAt(context, other, await demands.leader(), 5);
      await clients.answered(other);
    }
    await allServersCount(context, clerk);
  },
);
