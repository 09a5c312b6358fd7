import { scenario, unreliable } from "raftlab/kit";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";
import { workload } from "../../shared/workload";

/** The network loses 10% of all messages, including snapshots. */
export default scenario(
  "unreliable net, snapshots, many clients",
  {
    plan: "let five clients share two keys while the network loses messages, with snapshots on.",
    points: 6,
    goals: ["compaction"],
    servers: 5,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["disconnect", "lose", "delay", "snapshot"],
  },
  async (context) => {
    await workload(context, { clerks: 5, operations: 14, keys: 2 });
    await smallStateAtRest(context);
  },
);
