import { goal, scenario } from "raftlab/kit";
import { disconnectFollower } from "../../shared/cluster-steps";
import { countEverywhere, increment, incrementsUnderFaults, RANDOM_FAULTS } from "../../shared/counter/steps";
import { MAX_RAFT_STATE } from "../../shared/replicated/index";

/** These fill the log several times, even if its entries are as small as possible. */
const MISSED_INCREMENTS = 60;

const installs = goal("a follower gets a snapshot of the counter", (run) => run.all("applySnapshot").length > 0);

/**
 * A put with a version does no harm if it is executed twice, but an increment does. So only the counter shows whether a
 * server continues with the right entry after a snapshot, from its leader or from its disk.
 */
export default scenario(
  "the counter stays exact with snapshots and faults",
  {
    plan: "let a follower of the counter catch up from a snapshot, and then increment during random faults and crashes.",
    points: 4,
    goals: ["compaction", installs],
    servers: 3,
    groups: [{ name: "counter", size: 3, runs: "counter" }],
    maxRaftState: MAX_RAFT_STATE,
    faults: [...RANDOM_FAULTS, "snapshot"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerks = [await clients.other("counter"), await clients.other("counter"), await clients.other("counter")];
    await increment(context, clerks[0], 3);
    const [, follower] = await disconnectFollower(context);
    await increment(context, clerks[0], MISSED_INCREMENTS);
    cluster.reconnect(follower);
    await countEverywhere(context, clerks[0]);
    await incrementsUnderFaults(context, clerks);
    await countEverywhere(context, clerks[0]);
  },
);
