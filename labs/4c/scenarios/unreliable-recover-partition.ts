import { scenario, unreliable } from "raftlab/kit";
import { retryMeetsRestart } from "../../shared/goals/versioned-puts";
import { partitionsAndRestarts, snapshotsServe } from "../../shared/replicated/stories";
import { MAX_RAFT_STATE } from "../../shared/small-state";
import { withTraffic } from "../../shared/versioned/traffic";

/**
 * Clerks race for the same versions while messages are lost, partitions come and go, and all servers crash in the
 * middle of operations. Corresponds to MIT's TestSnapshotUnreliableRecoverConcurrentPartition4C.
 */
export default scenario(
  "snapshots, restarts and partitions",
  {
    summary:
      "The test set out to run five clerks through partitions, lost messages and restarts of all servers, with snapshots on.",
    points: 8,
    goals: ["compaction", retryMeetsRestart],
    servers: 5,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["lose", "delay", "crash", "restart", "partition", "snapshot", "disconnect"],
  },
  async (stage) => {
    const { cluster } = stage;
    const traffic = { clerks: 5, rounds: 6, keys: 1, thinkMs: 700 };
    const [clerk, keys] = await withTraffic(stage, traffic, (clerks) => partitionsAndRestarts(cluster, clerks));
    await snapshotsServe(stage, clerk, keys);
  },
);
