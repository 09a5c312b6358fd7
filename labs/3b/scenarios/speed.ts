/** Operations one after the other come back quickly, with snapshots too. */
import { reliable, scenario } from "raftlab/kit";
import { oneAfterTheOther } from "../../shared/operation-speed";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";

/**
 * One client appends as fast as it is answered, and snapshots don't slow it down.
 */
export default scenario(
  "operations are fast, with snapshots",
  {
    points: 4,
    shows: ["compaction", "failover"],
    servers: 3,
    network: reliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    quick: 1,
    promises: ["disconnect"],
    measuresSpeed: true,
  },
  async (stage) => {
    await oneAfterTheOther(stage, 120);
    await smallStateAtRest(stage);
  },
);
