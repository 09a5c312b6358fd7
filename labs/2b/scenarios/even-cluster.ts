import { ELECTION_GRACE_MS, reliable, scenario } from "raftlab/kit";

/**
 * Two of four servers aren't a majority. Neither half may commit, and no committed entry is lost when they rejoin (Raft
 * §5.3).
 */
export default scenario(
  "an even-sized cluster split in half",
  {
    summary:
      "The test set out to split four servers into two pairs, give the leader a command, and commit more after healing.",
    points: 3,
    goals: ["succession"],
    servers: 4,
    network: reliable,
    faults: ["disconnect", "partition"],
  },
  async ({ cluster, demands }) => {
    await demands.agree("set a");
    const leader = await demands.leader();
    const [mate, ...others] = cluster.dice.shuffle(cluster.except(leader));
    cluster.partition([leader, mate], others);
    const command = cluster.command("set b");
    await demands.tryAt(leader, command);
    await demands.notApplied([command], ELECTION_GRACE_MS);
    cluster.heal();
    await demands.agree("set c");
    cluster.disconnect(await demands.leader());
    await demands.agree("set d");
    cluster.heal();
    await demands.agree("set c");
  },
);
