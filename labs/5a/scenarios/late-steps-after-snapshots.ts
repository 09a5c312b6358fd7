import { scenario } from "raftlab/kit";
import {
  Deployment,
  lateSteps,
  lateStepsMeetSnapshots,
  restartFromSnapshots,
  retriesAfterSnapshots,
  retryMeetsSnapshot,
  VERBS,
  withGroups,
} from "../../shared/sharded/index";

/**
 * Old move requests reach groups that have restarted from a snapshot, so the snapshot must hold the configuration
 * numbers. Then the retry of each step reaches such a group.
 */
export default scenario(
  "late move requests after a restart from snapshots",
  {
    plan: "deliver late and retried move requests to groups that have restarted from snapshots.",
    points: 5,
    goals: ["service", "compaction", lateStepsMeetSnapshots, retryMeetsSnapshot],
    ...withGroups(2),
    maxRaftState: 1_000,
    faults: ["echo", "restart", "crash", "duplicate", "disconnect"],
  },
  async (context) => {
    const store = await Deployment.start(context, []);
    await lateSteps(store, VERBS, (key) => restartFromSnapshots(store, key));
    await retriesAfterSnapshots(store);
  },
);
