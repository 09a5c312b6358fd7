import { scenario } from "raftlab/kit";
import { killAll } from "../../shared/cluster-steps";
import { allServersCount, strand, submitAt } from "../../shared/counter/steps";
import { leaderIsKilled } from "../../shared/goals/service-leaders";

/**
 * Submits wait at a leader that can't commit them, and all servers are killed. The submits must return, and the servers
 * must stop. Corresponds to MIT's TestShutdown4A.
 */
export default scenario(
  "waiting submits return after kill",
  {
    plan: "call kill() on every server while twenty submits wait at a partitioned leader.",
    points: 6,
    goals: ["service", leaderIsKilled],
    servers: 3,
    classic: true,
    faults: ["kill", "partition"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [stranded, free] = await clients.several(2);
    await allServersCount(context, free);
    submitAt(context, stranded, await strand(context, stranded, free), 20);
    await cluster.sleep(20);
    await killAll(cluster);
  },
);
