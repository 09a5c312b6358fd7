import { scenario } from "raftlab/kit";
import { restartAll, sleepBetween } from "../../shared/cluster-steps";
import { burst, smallAtRest, SNAPSHOT_EVERY, twoSnapshots } from "../../shared/compaction";

/** All servers crash repeatedly. Each must restart from its snapshot, and continue with the next entry (Raft §7). */
export default scenario(
  "all servers crash and restart from a snapshot",
  {
    plan: "crash and restart all servers four times, with commands and snapshots in between.",
    points: 4,
    goals: ["compaction"],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    classic: true,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (let round = 0; round < 4; round++) {
      const last = await burst(context, cluster.rng.int(5, 14));
      await sleepBetween(cluster, 0, 10);
      await restartAll(cluster);
      const next = await demands.agree("set a");
      if (next <= last) demands.at(last + 1, next);
    }
    await twoSnapshots(context);
    await smallAtRest(context);
  },
);
