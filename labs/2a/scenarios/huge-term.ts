import { ELECTION_GRACE_MS, SAVED_MS, scenario, SETTLE_MS, type ScenarioContext } from "raftlab/kit";
import { knownLeader, nextCandidate } from "../../shared/candidates";
import { anotherLeads, disconnectFollower } from "../../shared/cluster-steps";
import { higherTermReturns } from "../../shared/goals/elections";

/** How far the absent server's term may rise, and how long it has for that. With PreVote, it doesn't rise at all. */
const AWAY = { terms: 12, ms: 7_000 };

/**
 * A server is disconnected for a long time, and returns with a much higher term. The others must adopt that term and
 * elect a leader again (Raft §5.1).
 */
export default scenario(
  "a server rejoins with a huge term",
  {
    plan: "cut off a follower for several seconds and later a candidate, and bring each one back.",
    points: 4,
    goals: ["re-election", higherTermReturns],
    servers: 3,
    faults: ["disconnect", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const [leader, absent] = await disconnectFollower(context);
    const { term } = cluster.server(leader);
    await cluster.waitUpTo(AWAY.ms, () => cluster.server(absent).term >= term + AWAY.terms);
    cluster.reconnect(absent);
    await knownLeader(context);
    await demands.calm(SETTLE_MS);
    await oneTermAhead(context);
    await anotherLeads(context);
  },
);

/**
 * A candidate's requests are lost, and the others stay with their leader. This puts even a server with PreVote a term
 * ahead.
 */
async function oneTermAhead(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const leader = await demands.leader();
  cluster.pause(leader);
  const candidate = await nextCandidate(cluster, leader);
  cluster.disconnect(candidate);
  cluster.reconnect(leader);
  cluster.resume(leader);
  await cluster.sleep(SAVED_MS);
  cluster.reconnect(candidate);
  // The others may learn of the term only when the candidate asks again.
  await cluster.waitUpTo(ELECTION_GRACE_MS, () => cluster.server(leader).term >= cluster.server(candidate).term);
  await knownLeader(context);
  await demands.calm(0);
}
