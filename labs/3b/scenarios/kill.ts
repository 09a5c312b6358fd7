import { scenario } from "raftlab/kit";
import { killAll, sleepBetween } from "../../shared/cluster-steps";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";

/**
 * `kill()` stops a key/value server, including its snapshot work (docs/students/interface.md#crash-restart-pause-kill).
 */
export default scenario(
  "killed servers are silent, with snapshots",
  {
    plan: "append enough for snapshots, call kill() on every server, and watch for any further activity.",
    points: 4,
    goals: ["compaction"],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    faults: ["disconnect", "kill"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerk = await clients.clerk();
    for (let i = cluster.rng.int(30, 50); i > 0; i--) await clients.append(clerk, "x", `(${i})`);
    await smallStateAtRest(context);
    void clerk.append("x", "(v1)");
    await sleepBetween(cluster, 0, 5);
    cluster.disconnect(clerk.id);
    await killAll(cluster);
  },
);
