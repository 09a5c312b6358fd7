import { ELECTION_GRACE_MS, scenario, SETTLE_MS, type ScenarioContext } from "raftlab/kit";
import { agreeOnNew, reboot, restartAll, submit } from "../../shared/cluster-steps";

/**
 * A cluster of two needs both servers. Nothing is committed while one is down, and both keep all committed entries
 * (Raft §5.3).
 */
export default scenario(
  "two servers crash in turn",
  {
    plan: "crash and restart two servers, in turn and together, and submit commands in between.",
    points: 3,
    goals: ["recovery"],
    servers: 2,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (const role of ["follower", "leader"]) {
      const { index, command } = await agreeOnNew(context, "set a");
      const leader = await demands.leader();
      const victim = role === "leader" ? leader : cluster.except(leader)[0];
      cluster.crash(victim);
      if (victim !== leader) {
        const lonely = cluster.command("set b");
        if (await demands.tryAt(leader, lonely)) await demands.notApplied([lonely], ELECTION_GRACE_MS);
      }
      await cluster.restart(victim);
      await demands.agree("set c");
      demands.holds(index, command);
    }
    await restartWhileIdle(context);
    await restartAll(cluster);
    await demands.agree("set d");
  },
);

/**
 * A follower restarts, and no new command is submitted. It must learn what is committed from heartbeats alone (Figure
 * 2: leaderCommit).
 */
async function restartWhileIdle(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const leader = await demands.leader();
  const taken = await submit(context, leader, "set e");
  await cluster.sleep(SETTLE_MS);
  const [follower] = cluster.except(leader);
  await reboot(cluster, follower);
  await demands.appliedWhileLeading(leader, taken);
}
