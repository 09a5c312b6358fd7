import { scenario } from "raftlab/kit";
import { anotherServes } from "../../shared/cluster-steps";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";

/** Twice MIT's limit, because JSON needs more space. A history of two hundred operations would never fit. */
const SNAPSHOT_MAX_BYTES = 1_000;

/**
 * Runs two hundred operations on one small value. Every server must keep compacting its log, and the snapshot must hold
 * the value, not its history.
 */
export default scenario(
  "the log stays short",
  {
    plan: "run 200 operations on one small value, and then measure the saved state and the snapshot.",
    points: 4,
    goals: ["compaction", "failover"],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { clients, demands } = context;
    const clerk = await clients.clerk();
    for (let i = 0; i < 50; i++) {
      for (const value of ["0", "1"]) {
        await clients.put(clerk, "x", value);
        await clients.get(clerk, "x");
      }
    }
    await smallStateAtRest(context);
    demands.smallSnapshot(SNAPSHOT_MAX_BYTES, "the service holds only a single one-character value, for one client");
    await anotherServes(context, clerk);
  },
);
