import { AGREE_WITHIN_MS, LEADER_WITHIN_MS, reliable, scenario } from "raftlab/kit";
import { workload } from "../../shared/workload";

/** How long a minority is away, ms. */
const AWAY_MS = 1_500;

/** An operation that began when a minority went away is owed an answer a leader and an agreement after its return. */
const LIMIT_MS = AWAY_MS + LEADER_WITHIN_MS + AGREE_WITHIN_MS;

/**
 * One minority after another is cut off, the leader among it more often than not, and comes back until everybody that
 * waits has been served: no client waits longer than this takes.
 */
export default scenario(
  "the longest wait of any client",
  {
    points: 3,
    shows: ["failover"],
    servers: 5,
    network: reliable,
    quick: 1,
    promises: ["disconnect", "partition"],
  },
  async (stage) => {
    const { cluster, demands, clients } = stage;
    await workload(stage, { clerks: 4, operations: 14, keys: 2, thinkMs: 500 }, async (clerks) => {
      for (let round = 0; round < 3; round++) {
        const leader = await demands.leader();
        const away = cluster.dice.sample(cluster.servers, 2);
        if (cluster.dice.chance(600_000) && !away.includes(leader)) away[0] = leader;
        cluster.partition(away, cluster.except(...away));
        await cluster.sleep(AWAY_MS);
        cluster.heal();
        await clients.answered(...clerks.filter(({ open }) => open !== undefined));
      }
      // Not later: a workload ends with a leader that stays away, and the usual limits hold for that.
      clients.neverWaitedLongerThan(LIMIT_MS, `a minority was away for ${AWAY_MS} ms, and then all links were open`);
    });
  },
);
