import { ELECTION_GRACE_MS, LEADER_WITHIN_MS, SAVED_MS, scenario } from "raftlab/kit";
import { askersIn, holdCandidates } from "../../shared/candidates";
import { anotherLeads } from "../../shared/cluster-steps";
import { loserHearsWinner } from "../../shared/goals/elections";

/**
 * Two candidates ask for votes in the same term, and one wins. The loser must follow the winner, and not start another
 * election (Raft §5.2). The test controls message delivery to set this up, and skips the check if the setup fails.
 */
export default scenario(
  "the loser of an election follows the winner",
  {
    plan: "let two candidates run at once, and check that the winner stays leader.",
    points: 6,
    goals: ["re-election", loserHearsWinner],
    servers: 3,
    faults: ["disconnect", "hold"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const hold = holdCandidates(cluster, cluster.servers);
    await cluster.reach("two candidates' requests are held", () => askersIn(hold).length > 1, LEADER_WITHIN_MS);
    cluster.release(hold);
    await cluster.reach("one of the two candidates wins immediately", () => cluster.claimant() !== undefined, SAVED_MS);
    await cluster.sleep(10);
    const leader = cluster.claimant();
    const term = (id: number): number => cluster.server(id).term;
    const isWon = leader !== undefined && cluster.servers.every((id) => term(id) === term(leader));
    if (isWon) await demands.keeps(leader, ELECTION_GRACE_MS);
    await anotherLeads(context);
  },
);
