import { scenario, unreliable } from "raftlab/kit";
import { retryMeetsRestart } from "../../shared/goals/versioned-puts";
import { partitionsAndRestarts, snapshotsServe } from "../../shared/replicated/stories";
import { MAX_RAFT_STATE } from "../../shared/small-state";
import { withTraffic } from "../../shared/versioned/traffic";

/**
 * Clerks race for the same versions while messages are lost, partitions come and go, and all servers crash in the
 * middle of operations. The partitions also separate the clerks. Corresponds to MIT's
 * TestSnapshotUnreliableRecoverConcurrentPartitionLinearizable4C.
 */
export default scenario(
  "snapshots with seven servers, fifteen clerks and all faults",
  {
    summary:
      "The test set out to run fifteen clerks through partitions, lost messages and restarts of all servers, with snapshots on.",
    points: 9,
    goals: ["compaction", retryMeetsRestart],
    servers: 7,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["lose", "delay", "crash", "restart", "partition", "snapshot", "disconnect"],
  },
  async (stage) => {
    const { cluster } = stage;
    const traffic = { clerks: 15, rounds: 3, keys: 4, thinkMs: 1_200 };
    const [clerk, keys] = await withTraffic(stage, traffic, (clerks) => partitionsAndRestarts(cluster, clerks, clerks));
    await snapshotsServe(stage, clerk, keys);
  },
);
