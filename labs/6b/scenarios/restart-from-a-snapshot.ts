import { scenario } from "raftlab/kit";
import { healAndAgree, reboot } from "../../shared/cluster-steps";
import { BEYOND_A_TAIL, burst, SNAPSHOT_EVERY, twoSnapshots, upToASnapshot } from "../../shared/compaction";
import { shrinkTo } from "../../shared/members/changes";
import { nobodyGoesOnAlone, twoVotersGoOn } from "../../shared/members/probes";

/** A snapshot keeps the voters of its last index, and a newer change in the log overrides them (dissertation §5.1). */
export default scenario(
  "the voters survive a snapshot",
  {
    plan: "drop all changes from the logs, elect and restart, and restart again after one more change.",
    points: 12,
    goals: ["compaction"],
    servers: 5,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["crash", "restart", "disconnect", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await shrinkTo(context, 3);
    await twoSnapshots(context);
    await twoVotersGoOn(context);
    await reboot(cluster, ...cluster.voters);
    await twoVotersGoOn(context);
    await healAndAgree(context, "set a");
    await nobodyGoesOnAlone(context);
    for (const size of [2, 1]) {
      // The command that precedes the change leads to a snapshot, so the leader's log is empty when it gets the change.
      await upToASnapshot(context, BEYOND_A_TAIL);
      await burst(context, SNAPSHOT_EVERY - 2);
      await shrinkTo(context, size);
      await reboot(cluster, ...cluster.voters);
      await demands.agree("set b");
    }
  },
);
