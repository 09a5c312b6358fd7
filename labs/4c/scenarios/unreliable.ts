import { scenario, unreliable } from "raftlab/kit";
import { rivalWritesFirst } from "../../shared/goals/versioned-puts";
import { snapshotsServe } from "../../shared/replicated/stories";
import { MAX_RAFT_STATE } from "../../shared/small-state";
import { overwriteBeforeRetry } from "../../shared/versioned/lost-reply";
import { withTraffic } from "../../shared/versioned/traffic";

/** Clerks race for the same versions while messages are lost. Corresponds to MIT's TestSnapshotUnreliable4C. */
export default scenario(
  "snapshots on an unreliable network",
  {
    summary: "The test set out to let five clerks race for one key while the network lost messages, with snapshots on.",
    points: 6,
    goals: ["compaction", rivalWritesFirst("put", "reply")],
    servers: 5,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["lose", "delay", "crash", "restart", "snapshot", "disconnect"],
  },
  async (stage) => {
    const traffic = { clerks: 5, rounds: 6, keys: 1, thinkMs: 10 };
    const [clerk, keys] = await withTraffic(stage, traffic, (clerks) => overwriteBeforeRetry(stage.cluster, clerks));
    await snapshotsServe(stage, clerk, keys);
  },
);
