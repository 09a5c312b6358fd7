import { reliable, scenario } from "raftlab/kit";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { lateSteps, restartFromSnapshots } from "../../shared/sharded/stories";

/** Old move requests reach groups that have restarted from a snapshot, so the snapshot must hold the configuration numbers. */
export default scenario(
  "late move requests after a restart from snapshots",
  {
    points: 5,
    goals: ["service", "compaction"],
    ...withGroups(2),
    network: reliable,
    maxRaftState: 1_000,
    promises: ["echo", "restart", "crash", "duplicate"],
  },
  async (stage) => {
    const store = await Deployment.start(stage, []);
    await lateSteps(store, ["freeze", "install", "delete"], (key) => restartFromSnapshots(store, key));
  },
);
