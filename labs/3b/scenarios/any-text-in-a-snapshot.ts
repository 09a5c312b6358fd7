/** Tests snapshots of unusual keys and values. */
import { scenario } from "raftlab/kit";
import { readAnyText, writeAnyText } from "../../shared/any-text";
import { restartAll } from "../../shared/cluster-steps";
import { afterBootFromSnapshot, isRead, requestGoal } from "../../shared/goals/requests";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";

const readFromSnapshot = requestGoal(
  "a read reaches a server that has restarted from a snapshot",
  isRead,
  afterBootFromSnapshot,
);

/** Keys and values must come back from a snapshot unchanged, whatever characters they contain. */
export default scenario(
  "any string survives a restart from a snapshot",
  {
    plan: "write unusual keys and values, restart all servers from snapshots, and read everything back.",
    points: 9,
    goals: ["compaction", readFromSnapshot],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerk = await clients.clerk();
    await writeAnyText(context, clerk);
    await smallStateAtRest(context);
    await restartAll(cluster);
    await readAnyText(context, clerk);
  },
);
