import { reliable, scenario } from "raftlab/kit";
import { snapshotCoversRequest } from "../../shared/goals/service-leaders";
import { snapshotsServe, untilSnapshots } from "../../shared/replicated/stories";
import { MAX_RAFT_STATE } from "../../shared/small-state";
import { beginPut, put, write } from "../../shared/versioned/traffic";

/** A put waits at a deposed leader. That server installs a snapshot instead of applying the entry at the put's index. */
export default scenario(
  "a snapshot covers a waiting submit",
  {
    points: 8,
    goals: ["compaction", snapshotCoversRequest],
    servers: 3,
    network: reliable,
    maxRaftState: MAX_RAFT_STATE,
    promises: ["partition", "snapshot", "crash", "restart"],
  },
  async (stage) => {
    const { cluster, demands, clients } = stage;
    const [stranded, free] = await clients.several(2);
    await put(stage, stranded, "k", 0);
    const leader = await demands.leader();
    cluster.partition([leader, stranded.id], [...cluster.except(leader), free.id]);
    void beginPut(stage, stranded, "k", 1);
    await write(stage, free, "k");
    await untilSnapshots(stage, free);
    cluster.heal();
    await clients.answered(stranded);
    await snapshotsServe(stage, free, ["k"]);
  },
);
