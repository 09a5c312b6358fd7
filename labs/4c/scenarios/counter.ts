import { scenario } from "raftlab/kit";
import { restartAll } from "../../shared/cluster-steps";
import { COUNTER_WALK } from "../../shared/counter/classes";
import { countEverywhere, increment } from "../../shared/counter/steps";
import { MAX_RAFT_STATE, restoredServerServes, smallStateAtRest } from "../../shared/replicated/index";

/** MIT's test has the same number of increments. */
const INCREMENTS = 100;
/** MIT's test allows the same multiple of `maxRaftState`. */
const SLACK = 2;

/**
 * The counter of Lab 4A replaces the store. It never touches the persister, so the state machine layer alone must take
 * and restore the snapshots. Corresponds to MIT's TestSnapshot4C.
 *
 * A counter also shows a request that is executed twice, which does no harm to a put.
 */
export default scenario(
  "the counter restarts from a snapshot",
  {
    plan: "increment the counter 100 times, measure the saved state, restart all servers, and check their counts.",
    points: 4,
    goals: ["compaction", restoredServerServes],
    servers: 3,
    groups: [{ name: "counter", size: 3, runs: "counter" }],
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["crash", "restart"],
    walk: { ...COUNTER_WALK, client: "counter" },
    // Only a server that has read its snapshot shows what is in it.
    async aroundWalk(context, walk) {
      await walk(context.cluster.servers);
      await restartAll(context.cluster);
      await countEverywhere(context, await context.clients.other("counter"));
    },
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerk = await clients.other("counter");
    await increment(context, clerk, INCREMENTS);
    await smallStateAtRest(context, SLACK);
    await restartAll(cluster);
    await countEverywhere(context, clerk);
  },
);
