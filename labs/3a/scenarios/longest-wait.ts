import { AGREE_WITHIN_MS, LEADER_WITHIN_MS, scenario } from "raftlab/kit";
import { workload } from "../../shared/workload";

/** How long a minority is partitioned. */
const AWAY_MS = 1_500;

/** The longest allowed wait: the duration of the partition, plus the time limits for one election and one agreement. */
const LIMIT_MS = AWAY_MS + LEADER_WITHIN_MS + AGREE_WITHIN_MS;

/**
 * Partitions two minorities in turn. The first includes the leader. After each round, the network stays healed until
 * all waiting clients have been served. No client may wait longer than one round takes.
 */
export default scenario(
  "no client waits too long",
  {
    plan: "partition two servers away twice, for 1.5 s each, and measure how long four clients wait.",
    points: 3,
    goals: ["failover"],
    servers: 5,
    faults: ["disconnect", "partition"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    await workload(context, { clerks: 4, operations: 8, keys: 2, thinkMs: 500 }, async (clerks) => {
      for (let round = 0; round < 2; round++) {
        const leader = await demands.leader();
        const away = cluster.rng.sample(cluster.servers, 2);
        if (round === 0 && !away.includes(leader)) away[0] = leader;
        cluster.partition(away, cluster.except(...away));
        await cluster.sleep(AWAY_MS);
        cluster.heal();
        await clients.answered(...clerks.filter(({ open }) => open !== undefined));
      }
      // Check now, because the workload ends by disconnecting a leader, and this test's limit doesn't apply to that
      // step.
      clients.neverWaitedLongerThan(
        LIMIT_MS,
        `a minority was partitioned for ${AWAY_MS} ms, and then the network healed`,
      );
    });
  },
);
