import { goal, scenario } from "raftlab/kit";
import { agreeOnNew, anotherLeaderCommits, sleepBetween, submit } from "../../shared/cluster-steps";
import { nextElection } from "../../shared/goals/history";

/**
 * The longest delay between the crash and the restart. The primary is disconnected at most a quarter of this time
 * later.
 */
const WITHIN_MS = 20;

const changeDuringRecovery = goal("a new view starts before a restarted replica has recovered", (run) =>
  run.all("crash").some(({ server, n }) => {
    const next = nextElection(run, n);
    return next !== undefined && run.between("apply", server, n, next.n).length === 0;
  }),
);

/**
 * A replica recovers during a view change, with operations in flight. It must use the reply from the primary of the
 * latest view (VR §4.3 step 3). Operations that were committed before or after the crash must all survive.
 */
export default scenario(
  "a view change during a recovery",
  {
    plan: "restart a backup with operations in flight, and cut off the primary during the recovery.",
    points: 8,
    goals: ["recovery", "succession", changeDuringRecovery],
    servers: 5,
    faults: ["disconnect", "crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const { rng } = cluster;
    for (let round = 0; round < 4; round++) {
      const { index, command } = await agreeOnNew(context, "set a");
      const primary = await demands.leader();
      const next = (primary + 1) % cluster.size;
      const victim = round % 2 === 0 ? next : rng.pick(cluster.except(primary, next));
      await submit(context, primary, "set b");
      cluster.crash(victim);
      await sleepBetween(cluster, 0, WITHIN_MS);

      const back = cluster.restart(victim);
      // In the first two rounds, the primary is gone before it can reply.
      await cluster.sleep(round < 2 ? 0 : rng.int(0, WITHIN_MS) / 4);
      await submit(context, primary, "set b");
      cluster.disconnect(primary);
      await back;
      await demands.agree("set c");
      demands.holds(index, command);
      cluster.reconnect(primary);
      await demands.agree("set d");
    }
    await anotherLeaderCommits(context);
  },
);
