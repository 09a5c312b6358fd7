import { scenario } from "raftlab/kit";
import { MAX_RAFT_STATE, read, smallStateAtRest, snapshotsServe } from "../../shared/replicated/index";

/** Enough puts that a list of their values exceeds the limit. MIT's test has as many. */
const PUTS = 400;

/**
 * After many puts and gets, the log must be short, and the snapshot must hold no history. Corresponds to MIT's
 * TestSnapshotSize4C.
 */
export default scenario(
  "the log and the snapshot stay small",
  {
    plan: `read and write one small value ${PUTS} times, and then measure the saved state and the snapshot.`,
    points: 7,
    goals: ["compaction"],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { demands, clients } = context;
    const clerk = await clients.clerk();
    for (let version = 0; version < PUTS; version++) {
      await read(context, clerk, "k");
      await clients.ask(clerk, "put", "k", `${version % 10}`, version);
    }
    await smallStateAtRest(context);
    // The limit is MIT's, so the store must hold no more than in MIT's test. The last step adds a large value.
    demands.smallSnapshot(500, "the store holds only one key, with a one-character value");
    await snapshotsServe(context, clerk, ["k"]);
  },
);
