import { scenario } from "raftlab/kit";
import { killAll, splitOff } from "../../shared/cluster-steps";
import { anotherServes, beginPut, leaderIsKilled, read } from "../../shared/replicated/index";

/** The servers are killed while a put is waiting at the leader. The put must return, and the servers must stop. */
export default scenario(
  "killed servers are silent",
  {
    plan: "call kill() on every server while a put waits at a partitioned leader.",
    points: 3,
    goals: ["failover", leaderIsKilled],
    servers: 3,
    faults: ["partition", "kill", "disconnect"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const clerk = await clients.clerk();
    await anotherServes(context, clerk, ["k"]);
    const version = await read(context, clerk, "k");
    const leader = await demands.leader();
    splitOff(cluster, leader);
    void beginPut(context, clerk, "k", version);
    await cluster.sleep(20);
    cluster.disconnect(clerk.id);
    await killAll(cluster);
  },
);
