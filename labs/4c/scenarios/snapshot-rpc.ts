import { elect, scenario, SETTLE_MS } from "raftlab/kit";
import { disconnectFollower } from "../../shared/cluster-steps";
import {
  laggardServes,
  MAX_RAFT_STATE,
  put,
  readBack,
  snapshotsServe,
  untilSnapshots,
  write,
} from "../../shared/replicated/index";

/**
 * A server falls so far behind that the others have discarded the entries that it needs. It is then needed for a
 * majority, and becomes leader. Corresponds to MIT's TestSnapshotRPC4C.
 */
export default scenario(
  "a server catches up from a snapshot and becomes leader",
  {
    plan: "cut off a server while the others take snapshots, bring it back, and make it leader.",
    points: 8,
    goals: ["compaction", laggardServes],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["disconnect", "pause", "snapshot", "crash", "restart"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerk = await clients.clerk();
    await put(context, clerk, "k", 0);
    const [, laggard] = await disconnectFollower(context);
    for (const key of ["k", "new"]) await write(context, clerk, key);
    await untilSnapshots(context, clerk);
    cluster.heal();
    cluster.disconnect(cluster.rng.pick(cluster.except(laggard)));
    await write(context, clerk, "after");
    cluster.heal();
    await cluster.sleep(SETTLE_MS);
    await elect(cluster, laggard);
    await readBack(context, clerk, ["k", "new", "after"]);
    await snapshotsServe(context, clerk, ["k", "new", "after"]);
  },
);
