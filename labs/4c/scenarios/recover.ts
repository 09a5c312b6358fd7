import { reliable, scenario } from "raftlab/kit";
import { retryMeetsRestart } from "../../shared/goals/versioned-puts";
import { restarts, snapshotsServe } from "../../shared/replicated/stories";
import { MAX_RAFT_STATE } from "../../shared/small-state";
import { withTraffic } from "../../shared/versioned/traffic";

/**
 * One clerk reads and writes while all servers crash in the middle of operations. Corresponds to MIT's
 * TestSnapshotRecover4C.
 */
export default scenario(
  "restarts with snapshots, one clerk",
  {
    summary: "The test set out to crash and restart all servers while one clerk worked, with snapshots on.",
    points: 6,
    goals: ["compaction", retryMeetsRestart],
    servers: 5,
    network: reliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["crash", "restart", "disconnect"],
  },
  async (stage) => {
    const { cluster } = stage;
    const traffic = { clerks: 1, rounds: 12, keys: 1, thinkMs: 350 };
    const [clerk, keys] = await withTraffic(stage, traffic, (clerks) => restarts(cluster, clerks));
    await snapshotsServe(stage, clerk, keys);
  },
);
