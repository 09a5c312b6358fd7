import { reliable, scenario } from "raftlab/kit";
import { snapshotsServe } from "../../shared/replicated/stories";
import { MAX_RAFT_STATE } from "../../shared/small-state";
import { write } from "../../shared/versioned/traffic";

/**
 * After many puts and gets, the log must be short, and the snapshot must hold no history. Corresponds to MIT's
 * TestSnapshotSize4C.
 */
export default scenario(
  "the log and the snapshot stay small",
  {
    points: 7,
    shows: ["compaction"],
    servers: 3,
    network: reliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    quick: 1,
    grade: 4,
    promises: ["crash", "restart"],
  },
  async (stage) => {
    const { demands, clients } = stage;
    const clerk = await clients.clerk();
    for (let round = 0; round < 60; round++) await write(stage, clerk, "k");
    await snapshotsServe(stage, clerk, ["k"]);
    demands.smallSnapshot(500, "the store holds two keys, with values of 5 and 100 bytes");
  },
);
