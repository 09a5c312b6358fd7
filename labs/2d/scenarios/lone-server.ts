import { scenario } from "raftlab/kit";
import { reboot, sleepBetween } from "../../shared/cluster-steps";
import { burst, smallAtRest, SNAPSHOT_EVERY, twoSnapshots } from "../../shared/compaction";

/** A single server must recover from its own snapshot and log, because it has no peers (Raft §7). */
export default scenario(
  "a cluster of one with snapshots",
  {
    plan: "restart a single server between bursts of commands, and give it two snapshots in reverse order.",
    points: 3,
    goals: ["compaction"],
    servers: 1,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    let last = 0;
    for (let round = 0; round < 4; round++) {
      const next = await burst(context, cluster.rng.int(3, 20));
      if (next <= last) demands.at(last + 1, next);
      last = next;
      await sleepBetween(cluster, 0, 10);
      await reboot(cluster, 0);
    }
    // Two snapshots reach Raft in the wrong order, as they may after any long burst.
    last = await burst(context, 2);
    await cluster.snapshot(0, last);
    await cluster.snapshot(0, last - 1);
    await demands.agree("set a");
    await reboot(cluster, 0);
    await twoSnapshots(context);
    await smallAtRest(context);
  },
);
