import { scenario } from "raftlab/kit";
import { MAX_RAFT_STATE, putsInARow, snapshotsServe } from "../../shared/replicated/index";

/** One clerk sends each put as soon as the previous one returns. Corresponds to MIT's TestSpeed4C. */
export default scenario(
  "puts are fast with snapshots",
  {
    plan: "time 60 puts that one clerk sends one after another, with snapshots on.",
    points: 4,
    goals: ["compaction"],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["crash", "restart"],
    measuresSpeed: true,
  },
  async (context) => {
    const { clients } = context;
    const clerk = await clients.clerk();
    await putsInARow(context, clerk, "k", 60);
    await snapshotsServe(context, clerk, ["k"]);
  },
);
