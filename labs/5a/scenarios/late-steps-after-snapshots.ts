import { reliable, scenario } from "raftlab/kit";
import { lateStepsMeetSnapshots, retryMeetsSnapshot } from "../../shared/goals/shard-moves";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { retriesAfterSnapshots } from "../../shared/sharded/snapshots";
import { lateSteps, restartFromSnapshots } from "../../shared/sharded/stories";

/**
 * Old move requests reach groups that have restarted from a snapshot, so the snapshot must hold the configuration
 * numbers. Then the retry of each step reaches such a group.
 */
export default scenario(
  "late move requests after a restart from snapshots",
  {
    summary: "The test set out to deliver late and retried move requests to groups that had restarted from snapshots.",
    points: 5,
    goals: ["service", "compaction", lateStepsMeetSnapshots, retryMeetsSnapshot],
    ...withGroups(2),
    network: reliable,
    maxRaftState: 1_000,
    faults: ["echo", "restart", "crash", "duplicate", "disconnect"],
  },
  async (stage) => {
    const store = await Deployment.start(stage, []);
    await lateSteps(store, ["freeze", "install", "delete"], (key) => restartFromSnapshots(store, key));
    await retriesAfterSnapshots(store);
  },
);
