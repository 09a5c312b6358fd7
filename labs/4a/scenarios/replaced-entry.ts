import { ARRIVAL_MS, scenario, SETTLE_MS, type Clerk, type ScenarioContext } from "raftlab/kit";
import { splitOff, untilHeld } from "../../shared/cluster-steps";
import { allServersCount, increment, strand, submitAt } from "../../shared/counter/steps";
import { leaderIsReelected, oldLeaderIsAsked } from "../../shared/goals/service-leaders";

/**
 * The tester can't see when a layer checks its leadership, so it takes several elections until one falls between two
 * checks.
 */
const REELECTIONS = 10;

/**
 * The successor commits nothing and is partitioned away, so only the old leader's longer log can win the next election.
 */
async function reelect(context: ScenarioContext, stranded: Clerk, free: Clerk): Promise<void> {
  const { cluster, demands, clients } = context;
  await increment(context, free);
  const leader = await strand(context, stranded, free);
  submitAt(context, stranded, leader, 2);
  const successor = await demands.leader();
  splitOff(cluster, successor);
  const { term } = cluster.server(successor);
  await cluster.reach("the old leader learns of the new term", () => cluster.server(leader).term >= term, SETTLE_MS);
  await demands.leader();
  cluster.heal();
  await clients.answered(stranded);
}

/**
 * A deposed leader learns, at the same instant, of the new term and of the entries that replaced its own. Then leaders
 * with waiting submits are deposed and elected again.
 */
export default scenario(
  "another entry is committed at a submit's index",
  {
    plan: "send submits to a replaced leader just before it hears of its successor's entries.",
    points: 10,
    goals: ["failover", oldLeaderIsAsked, leaderIsReelected],
    servers: 3,
    faults: ["hold", "partition"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [stranded, free] = await clients.several(2);
    for (let round = 0; round < 2; round++) {
      await increment(context, free);
      await cluster.sleep(300);
      const leader = await strand(context, stranded, free);
      await increment(context, free, 2);
      await cluster.sleep(300);
      const news = cluster.hold({ from: cluster.except(leader), to: leader });
      cluster.heal();
      await untilHeld(cluster, "messages to the old leader are held", news, SETTLE_MS);
      submitAt(context, stranded, leader, 2);
      await cluster.sleep(ARRIVAL_MS);
      cluster.release(news);
      await clients.answered(stranded);
    }
    // No law limits how long a submit waits in a program with its own message formats.
    if (!cluster.hasOwnMessages)
      for (let round = 0; round < REELECTIONS; round++) await reelect(context, stranded, free);
    await allServersCount(context, free);
  },
);
