import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";
import { anotherLeads } from "../../shared/cluster-steps";

/**
 * Splits four servers into two pairs. Half of a cluster isn't a majority, so neither pair may elect a new leader (Raft
 * §5.2).
 */
export default scenario(
  "an even-sized cluster split in half",
  {
    plan: "split four servers into two pairs, cut off the leader, and then heal the network.",
    points: 3,
    goals: ["re-election"],
    servers: 4,
    faults: ["disconnect", "partition"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const leader = await demands.leader();
    const [mate, ...others] = cluster.except(leader);
    cluster.partition([leader, mate], others);
    await demands.noLeader(others, ELECTION_GRACE_MS);
    cluster.disconnect(leader);
    await demands.noLeader([mate], ELECTION_GRACE_MS);
    cluster.heal();
    await anotherLeads(context);
  },
);
