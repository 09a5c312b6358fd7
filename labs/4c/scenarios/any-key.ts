import { scenario } from "raftlab/kit";
import {
  MAX_RAFT_STATE,
  ODD_TEXTS,
  restoredServerServes,
  snapshotsServe,
  writeOddTexts,
} from "../../shared/replicated/index";

/** Unusual keys and values, at different versions, must come back from a snapshot unchanged. */
export default scenario(
  "arbitrary keys survive in a snapshot",
  {
    plan: "write unusual strings as keys and values, and read them back after a restart from snapshots.",
    points: 6,
    goals: ["compaction", restoredServerServes],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { clients } = context;
    const clerk = await clients.clerk();
    await writeOddTexts(context, clerk);
    await snapshotsServe(context, clerk, ODD_TEXTS);
  },
);
