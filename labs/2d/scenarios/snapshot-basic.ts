import { scenario } from "raftlab/kit";
import { burst, smallAtRest, SNAPSHOT_EVERY, twoSnapshots } from "../../shared/compaction";

/**
 * Each server takes a snapshot every ten entries, and its log stays short (Raft §7). No server falls behind, so no
 * snapshot has to be sent.
 */
export default scenario(
  "snapshots keep the log short",
  {
    plan: "commit bursts of commands with regular snapshots, and then measure the saved state.",
    points: 3,
    goals: ["compaction"],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    classic: true,
  },
  async (context) => {
    await context.demands.agree("set a");
    for (let round = 0; round < 4; round++) await burst(context, context.cluster.rng.int(5, 14));
    await twoSnapshots(context);
    await smallAtRest(context);
  },
);
