import { elect, scenario } from "raftlab/kit";
import { disconnectLeader, submitMany } from "../../shared/cluster-steps";
import { SNAPSHOT_EVERY, twoSnapshots, upToASnapshot } from "../../shared/compaction";
import { conflictFollowsSnapshot } from "../../shared/goals/compacted-logs";

/**
 * A former leader has its own snapshot, followed directly by entries that no other server has. The others have
 * committed different entries at those indices. The committed entries must replace the former leader's, just as they
 * would without a snapshot (Raft §5.3, §7).
 */
export default scenario(
  "conflicting entries right after a snapshot",
  {
    plan: "give a cut-off leader commands right after a snapshot, commit others without it, and bring it back.",
    points: 5,
    goals: ["compaction", conflictFollowsSnapshot],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (const isLeaderNew of [true, false]) {
      await upToASnapshot(context);
      const former = await disconnectLeader(context);
      // These entries are too few to trigger a snapshot, so the former leader will be sent entries rather than a
      // snapshot.
      const count = cluster.rng.int(1, 3);
      const own = count + cluster.rng.int(0, 2);
      await submitMany(context, former, "set a", own);
      for (let i = 0; i < count; i++) await demands.agree("set b");
      // A new leader starts probing at the end of its log, where the former leader has an entry from a different term.
      if (isLeaderNew) await elect(cluster, cluster.except(former, await demands.leader())[0]);
      cluster.reconnect(former);
      await demands.agree("set c");
      await elect(cluster, former);
      await demands.agree("set d");
    }
    await twoSnapshots(context);
  },
);
