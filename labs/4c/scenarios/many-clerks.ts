import { scenario } from "raftlab/kit";
import { MAX_RAFT_STATE, put, snapshotsServe, untilSnapshots } from "../../shared/replicated/index";

/** The allowance for version numbers and indices growing by a few digits. */
const SLACK_BYTES = 60;

/** Twenty clerks write the same key, one after another. The snapshot must not grow. */
export default scenario(
  "a snapshot doesn't grow with the number of clerks",
  {
    plan: "compare the snapshot's size before and after twenty more clerks write the same key.",
    points: 6,
    goals: ["compaction"],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const first = await clients.clerk();
    await put(context, first, "k", 0);
    await untilSnapshots(context, first);
    const beforeBytes = Math.max(...cluster.servers.map((id) => demands.snapshotBytes(id)));
    for (let version = 1; version <= 20; version++) await put(context, await clients.clerk(), "k", version);
    await snapshotsServe(context, first, ["k"]);
    const why = `it was ${beforeBytes} bytes before 20 more clerks wrote, and they added no keys`;
    if (beforeBytes > 0) demands.smallSnapshot(beforeBytes + SLACK_BYTES, why);
  },
);
