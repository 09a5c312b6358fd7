import { scenario } from "raftlab/kit";
import {
  Deployment,
  lateSteps,
  lateStepsMeetSnapshots,
  restartFromSnapshots,
  VERBS,
  withGroups,
} from "../../shared/sharded/index";

/** Requests from a shard's earlier moves reach groups that have restarted from a snapshot. */
export default scenario(
  "move requests from older configurations after a restart from snapshots",
  {
    plan: "deliver the requests of a shard's earlier moves to groups that have restarted from snapshots.",
    points: 5,
    goals: ["service", "compaction", lateStepsMeetSnapshots],
    ...withGroups(2),
    maxRaftState: 1_000,
    faults: ["echo", "restart", "crash", "duplicate"],
  },
  async (context) => {
    const store = await Deployment.start(context, []);
    await lateSteps(store, VERBS, (key) => restartFromSnapshots(store, key), true);
  },
);
