import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";
import { anotherLeaderCommits } from "../../shared/cluster-steps";

/**
 * Nothing is committed without a majority. After the network heals, the cluster commits either the pending entry or
 * another one in its place (Raft §5.3).
 */
export default scenario(
  "no agreement without a majority",
  {
    plan: "give the leader a command while three of five servers are cut off, and then bring them back.",
    points: 2,
    goals: ["succession"],
    servers: 5,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const before = await demands.agree("set a");
    const leader = await demands.leader();
    const absent = cluster.rng.sample(cluster.except(leader), 3);
    cluster.disconnect(...absent);
    const command = cluster.command("set b");
    const lonely = await demands.tryAt(leader, command);
    if (lonely !== undefined) {
      demands.at(before + 1, lonely.index);
      await demands.notApplied([command], ELECTION_GRACE_MS);
    }
    cluster.reconnect(...absent);
    const after = await demands.agree("set c");
    if (after > before + 2) demands.at(before + 2, after);
    await anotherLeaderCommits(context);
  },
);
