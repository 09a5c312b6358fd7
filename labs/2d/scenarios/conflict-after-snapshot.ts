import { elect, reliable, scenario } from "raftlab/kit";
import { burst, SNAPSHOT_EVERY, SNAPSHOT_TAKEN_MS, twoSnapshots } from "../../shared/compaction";

/**
 * A former leader has a snapshot of its own, and right after it entries that nobody else has. The others have committed
 * theirs there: these replace its own, as in a log that was never cut (Raft §5.3, §7). The schedule is steered.
 */
export default scenario(
  "conflicting entries right after a snapshot",
  {
    points: 5,
    shows: ["compaction"],
    servers: 3,
    network: reliable,
    snapshotEvery: SNAPSHOT_EVERY,
    promises: ["disconnect", "pause"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    await burst(stage, SNAPSHOT_EVERY - 1);
    await cluster.sleep(SNAPSHOT_TAKEN_MS);
    for (let round = 0; round < 2; round++) {
      const former = await demands.leader();
      cluster.disconnect(former);
      // No snapshot of these is due yet: the former leader gets entries.
      const count = cluster.dice.int(1, 3);
      const own = count + cluster.dice.int(0, 2);
      for (let i = 0; i < own; i++) await demands.tryAt(former, cluster.command("replaced later"));
      for (let i = 0; i < count; i++) await demands.agree("without it");
      // A leader that is new begins at its end, where the other's entry is of another term.
      const next = cluster.dice.pick(cluster.except(former));
      if (cluster.dice.chance(500_000)) await elect(cluster, next);
      cluster.reconnect(former);
      await demands.agree("by all");
      await elect(cluster, former);
      await demands.agree("under the former leader");
      await twoSnapshots(stage);
    }
  },
);
