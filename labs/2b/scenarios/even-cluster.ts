import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";
import { disconnectLeader, drawRoles, healAndAgree } from "../../shared/cluster-steps";

/**
 * Two of four servers aren't a majority. Neither half may commit, and no committed entry is lost when they rejoin (Raft
 * §5.3).
 */
export default scenario(
  "an even-sized cluster split in half",
  {
    plan: "split four servers into two pairs, give the leader a command, and commit more after healing.",
    points: 3,
    goals: ["succession"],
    servers: 4,
    faults: ["disconnect", "partition"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const [leader, mate, ...others] = await drawRoles(context);
    cluster.partition([leader, mate], others);
    const command = cluster.command("set b");
    await demands.tryAt(leader, command);
    await demands.notApplied([command], ELECTION_GRACE_MS);
    await healAndAgree(context, "set c");
    await disconnectLeader(context);
    await demands.agree("set d");
    await healAndAgree(context, "set c");
  },
);
