import { ELECTION_GRACE_MS, KILL_GRACE_MS, reliable, scenario } from "raftlab/kit";
import { leaderIsKilled } from "../../shared/goals/service-leaders";
import { anotherServes } from "../../shared/replicated/stories";
import { beginPut, read } from "../../shared/versioned/traffic";

/** The servers are killed while a put is waiting at the leader. The put must return, and the servers must stop. */
export default scenario(
  "killed servers are silent",
  {
    summary: "The test set out to call kill() on every server while a put waited at a partitioned leader.",
    points: 3,
    goals: ["failover", leaderIsKilled],
    servers: 3,
    network: reliable,
    faults: ["partition", "kill", "disconnect"],
  },
  async (stage) => {
    const { cluster, demands, clients } = stage;
    const clerk = await clients.clerk();
    await anotherServes(stage, clerk, ["k"]);
    const version = await read(stage, clerk, "k");
    const leader = await demands.leader();
    cluster.partition([leader], cluster.except(leader));
    void beginPut(stage, clerk, "k", version);
    await cluster.sleep(20);
    cluster.disconnect(clerk.id);
    cluster.kill(...cluster.servers);
    await cluster.sleep(KILL_GRACE_MS + ELECTION_GRACE_MS);
  },
);
