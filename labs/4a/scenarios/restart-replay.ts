import { scenario } from "raftlab/kit";
import { restartAll } from "../../shared/cluster-steps";
import { allServersCount, increment } from "../../shared/counter/steps";

/** After a restart, the servers replay their logs and the count continues. Corresponds to MIT's TestRestartReplay4A. */
export default scenario(
  "all servers restart",
  {
    plan: "increment the counter twenty times, restart all servers, and check their counts.",
    points: 6,
    goals: ["recovery"],
    servers: 3,
    classic: true,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerk = await clients.clerk();
    await increment(context, clerk, 20);
    await restartAll(cluster);
    await allServersCount(context, clerk);
  },
);
