import { drawCrash, scenario } from "raftlab/kit";
import { sleepBetween } from "../../shared/cluster-steps";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";
import { workload } from "../../shared/workload";

/**
 * Servers crash right before a save, right after it, or during the work that follows. For example, a snapshot is on
 * disk but the log isn't truncated, an entry is stored but not acknowledged, or an entry is committed but the client
 * has no reply.
 */
export default scenario(
  "crashes around every save",
  {
    plan: "crash servers just before or after a save while four clients work, with snapshots on.",
    points: 6,
    goals: ["compaction"],
    servers: 5,
    maxRaftState: MAX_RAFT_STATE,
    faults: ["disconnect", "crash within", "restart", "snapshot"],
  },
  async (context) => {
    const { cluster } = context;
    await workload(context, { clerks: 4, operations: 16, keys: 2, thinkMs: 200 }, async () => {
      for (let round = 0; round < 6; round++) {
        for (const id of cluster.rng.sample(cluster.servers, cluster.rng.int(1, 3))) {
          cluster.crashWithin(id, drawCrash(cluster.rng));
        }
        await sleepBetween(cluster, 50, 500);
        cluster.callOffCrashes();
        await cluster.restart(...cluster.servers);
      }
    });
    await smallStateAtRest(context);
  },
);
