import { scenario } from "raftlab/kit";
import { allReturn } from "../../shared/counter/laws";
import { allServersCount, increment, strand, submitAt } from "../../shared/counter/steps";
import { leaderIsDeposed } from "../../shared/goals/service-leaders";

/** The number of submits that wait at the partitioned leader. */
const SUBMITS = 20;

/**
 * The time limit for the waiting submits in a program with its own message formats, where no law can check waiting
 * times. MIT's course allows 1 s here, and a program's own timeout may add to that.
 */
const RETURN_MS = 5_000;

/**
 * A partitioned leader accepts twenty submits. The new leader commits an entry at only one of their indices, but all
 * twenty submits must return. Corresponds to MIT's TestLeaderPartition4A.
 */
export default scenario(
  "submits wait at a deposed leader",
  {
    plan: "send twenty submits to a partitioned leader, commit under a new one, and heal the network.",
    points: 10,
    goals: ["failover", leaderIsDeposed],
    servers: 3,
    classic: true,
    faults: ["partition"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [stranded, free] = await clients.several(2);
    await increment(context, free);
    const leader = await strand(context, stranded, free);
    const replies = cluster.capture({ from: leader, to: stranded.id });
    submitAt(context, stranded, leader, SUBMITS);
    await increment(context, free);
    cluster.heal();
    if (cluster.hasOwnMessages) {
      await cluster.waitUpTo(RETURN_MS, () => replies.seen.length >= SUBMITS);
      const expected = `all ${SUBMITS} submits at ${cluster.name(leader)} return within ${RETURN_MS} ms after the network heals`;
      context.demands.that(replies.seen.length >= SUBMITS, expected, `${replies.seen.length} returned`, allReturn);
    }
    await clients.answered(stranded);
    await allServersCount(context, free);
  },
);
