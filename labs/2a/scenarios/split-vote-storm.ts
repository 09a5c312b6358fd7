import { scenario, SETTLE_MS, type ScenarioContext } from "raftlab/kit";
import { askAtOnce, knownLeader } from "../../shared/candidates";
import { anotherLeads, sleepBetween } from "../../shared/cluster-steps";
import { askedByTwo, termsApart } from "../../shared/goals/elections";

/** How long the servers stay isolated. */
const APART_MS = [700, 1_500] as const;

/**
 * Isolates every server until all are candidates with similar terms, and then reconnects them at once. Votes are split,
 * but the cluster must still elect a leader, and at most one per term (Raft §5.2).
 */
export default scenario(
  "split votes",
  {
    plan: "isolate all servers and reconnect them at once, split a vote, and bring back a long-absent voter.",
    points: 5,
    goals: ["re-election", askedByTwo, termsApart],
    servers: 5,
    faults: ["disconnect", "partition", "hold", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (let round = 0; round < 2; round++) {
      cluster.partition(...cluster.servers.map((server) => [server]));
      await sleepBetween(cluster, ...APART_MS);
      cluster.heal();
      await demands.leader();
    }
    // Timers rarely split a vote on their own, so give each candidate half of the voters.
    await askAtOnce(context, (voter) => voter % 2);
    await voterFromAnOldTerm(context);
    await demands.calm(SETTLE_MS);
  },
);

/** A server misses three terms, and returns when no election can succeed without its vote (Raft §5.1). */
async function voterFromAnOldTerm(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const behind = cluster.rng.pick(cluster.except(await knownLeader(context)));
  cluster.disconnect(behind);
  cluster.pause(behind);
  for (let i = 0; i < 3; i++) {
    await anotherLeads(context);
    await knownLeader(context, cluster.except(behind));
  }
  const leader = await demands.leader();
  cluster.disconnect(leader, cluster.rng.pick(cluster.except(leader, behind)));
  cluster.reconnect(behind);
  cluster.resume(behind);
  await demands.leader();
  cluster.heal();
}
