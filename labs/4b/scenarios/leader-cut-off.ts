import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";
import { splitOff } from "../../shared/cluster-steps";
import { anotherServes, oldLeaderIsAsked, put, read } from "../../shared/replicated/index";

/**
 * The leader is partitioned from the other servers, but not from the clerks. The clerks must move on to another server,
 * and the old leader must not return a stale version.
 */
export default scenario(
  "the clerks still reach a deposed leader",
  {
    plan: "partition the leader from its peers but not from the clerks, and then write and read.",
    points: 5,
    goals: ["failover", oldLeaderIsAsked],
    servers: 3,
    faults: ["partition", "disconnect"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const [writer, reader] = await clients.several(2);
    await put(context, writer, "k", 0);
    await read(context, reader, "k");
    const leader = await demands.leader();
    splitOff(cluster, leader);
    await put(context, writer, "k", 1);
    await cluster.sleep(ELECTION_GRACE_MS);
    await read(context, reader, "k");
    cluster.heal();
    await anotherServes(context, reader, ["k"]);
  },
);
