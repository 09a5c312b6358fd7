/** The duel of candidates. */
import { ELECTION_GRACE_MS, scenario, type Cluster } from "raftlab/kit";
import { askAtOnce, askersIn, knownLeader } from "../../shared/candidates";
import { releaseShuffled, sleepBetween } from "../../shared/cluster-steps";
import { askedByTwo } from "../../shared/goals/elections";

const TITLE = "dueling candidates";

const SETUP = {
  plan: "hold the requests of several candidates, and then deliver them all at once.",
  points: 5,
  goals: ["re-election", askedByTwo],
  servers: 5,
  faults: ["disconnect", "hold", "pause"],
} as const;

/**
 * Holds vote requests until several candidates are running in the same term, and then delivers them all at once, in
 * random order. No server may vote twice (Raft §5.2). The last duel begins with S0, the server with the lowest id.
 */
export default scenario(TITLE, { ...SETUP, faults: [...SETUP.faults, "lose"] }, async (context) => {
  await askInRandomOrder(context.cluster);
  if ((await knownLeader(context)) === 0) await askAtOnce(context, () => 0);
  await askAtOnce(context, () => 0, 0);
  await knownLeader(context);
});

/** The duel for Paxos, in which any server may ask first. */
export const duelInAnyOrder = scenario(TITLE, SETUP, async (context) => {
  await askInRandomOrder(context.cluster);
  await askAtOnce(context, () => 0);
  await knownLeader(context);
});

async function askInRandomOrder(cluster: Cluster): Promise<void> {
  for (let round = 0; round < 2; round++) {
    const wanted = cluster.rng.int(2, 4);
    const hold = cluster.hold({ part: "request" });
    await cluster.reach(
      "several candidates' requests are held",
      () => askersIn(hold).length >= wanted,
      ELECTION_GRACE_MS,
    );
    releaseShuffled(cluster, hold);
    await sleepBetween(cluster, 0, 20);
  }
}
