import { scenario } from "raftlab/kit";
import { restartAll } from "../../shared/cluster-steps";
import {
  MAX_RAFT_STATE,
  readBack,
  restoredServerServes,
  snapshotsServe,
  untilSnapshots,
  write,
} from "../../shared/replicated/index";

/**
 * All servers restart from a snapshot and the entries after it, twice. Corresponds to MIT's TestSnapshot4C, but uses
 * the store instead of the counter.
 */
export default scenario(
  "a restart from a snapshot",
  {
    plan: "write one key before a snapshot and one after it, restart all servers, and read both.",
    points: 4,
    goals: ["compaction", restoredServerServes],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerk = await clients.clerk();
    for (let round = 0; round < 2; round++) {
      await write(context, clerk, "early");
      await untilSnapshots(context, clerk);
      await write(context, clerk, "late");
      await restartAll(cluster);
      await readBack(context, clerk, ["early", "late"]);
    }
    await snapshotsServe(context, clerk, ["early", "late"]);
  },
);
