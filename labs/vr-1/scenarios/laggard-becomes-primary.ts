import { goal, scenario } from "raftlab/kit";
import { healAndAgree, submitMany } from "../../shared/cluster-steps";
import { acceptedIn } from "../../shared/goals/accepted-entries";
import { appliedAt, elections, heardFrom } from "../../shared/goals/history";

/** The maximum number of operations that the next primary misses. */
const MISSED_MAX = 12;

const laggardLeads = goal("a replica that has missed a committed operation becomes primary", (run) =>
  elections(run).some(({ server, n }, i, all) => {
    if (i === 0 || all[i - 1].server === server) return false;
    const former = all[i - 1].server;
    const last = acceptedIn(run).findLast(
      (each) => each.server === former && each.n < n && each.index === appliedAt(run, former, n),
    );
    return last !== undefined && !heardFrom(run, server, former, last.n, n);
  }),
);

/**
 * The replica that is next in line is disconnected while the others commit, and then becomes primary. It must adopt the
 * best log that it receives rather than keep its own (VR §4.2 step 3). Then the previous primary returns with extra
 * operations that no other replica has, so the longest log isn't the best one.
 */
export default scenario(
  "a lagging replica becomes primary",
  {
    plan: "commit operations without the next primary in line, and then bring it back and cut off the primary.",
    points: 6,
    goals: ["succession", laggardLeads],
    servers: 3,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (let round = 0; round < 3; round++) {
      await demands.agree("set a");
      const primary = await demands.leader();
      const next = (primary + 1) % cluster.size;

      cluster.disconnect(next);
      let last = 0;
      const command = cluster.command("set b");
      for (let i = cluster.rng.int(0, MISSED_MAX); i > 0; i--) await demands.agree("set c", { by: "majority" });
      last = await demands.agree("set c", { command });

      cluster.disconnect(primary);
      cluster.reconnect(next);
      await submitMany(context, primary, "set d", MISSED_MAX);
      await demands.agree("set e");
      demands.holds(last, command);

      cluster.disconnect(next);
      cluster.reconnect(primary);
      await demands.agree("set f");
      demands.holds(last, command);
      await healAndAgree(context, "set g");
    }
  },
);
