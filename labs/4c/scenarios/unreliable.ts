import { scenario, unreliable } from "raftlab/kit";
import { snapshotsServe } from "../../shared/replicated/stories";
import { MAX_RAFT_STATE } from "../../shared/small-state";
import { withTraffic } from "../../shared/versioned/traffic";

/** Clerks race for the same versions while messages are lost. Corresponds to MIT's TestSnapshotUnreliable4C. */
export default scenario(
  "snapshots on an unreliable network",
  {
    points: 6,
    goals: ["compaction"],
    servers: 5,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    promises: ["lose", "delay", "crash", "restart", "snapshot"],
  },
  async (stage) => {
    const traffic = { clerks: 5, rounds: 6, keys: 1, thinkMs: 10 };
    const [clerk, keys] = await withTraffic(stage, traffic);
    await snapshotsServe(stage, clerk, keys);
  },
);
