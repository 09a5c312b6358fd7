import { LEADER_WITHIN_MS, scenario, type ScenarioContext } from "raftlab/kit";
import { anotherLeads, releaseShuffled, sleepBetween } from "../../shared/cluster-steps";
import { answerOutlivesTerm } from "../../shared/goals/elections";

/** Time for a request, its reply, and the reaction to the reply. */
const EXCHANGE_MS = 8;

/**
 * Holds replies to vote requests until the candidates are in later terms, and then delivers them all at once. An old
 * reply must not count in a new election (Raft §5.2).
 */
export default scenario(
  "votes from an older term",
  {
    plan: "hold the replies to candidates while the elections go on, and then deliver them all at once.",
    points: 5,
    goals: ["re-election", answerOutlivesTerm],
    servers: 5,
    faults: ["disconnect", "cut", "hold"],
  },
  async (context) => {
    const { cluster } = context;
    await votesMeanwhile(context);
    for (let round = 0; round < 2; round++) {
      const hold = cluster.hold({ part: "answer" });
      await sleepBetween(cluster, 700, 2_200);
      releaseShuffled(cluster, hold);
      await sleepBetween(cluster, 0, 300);
    }
    await anotherLeads(context);
  },
);

/**
 * Delays the replies to the first candidate, which meanwhile votes for a rival. The other servers are split into two
 * halves, so that one half never hears of the rival and would still vote for the first candidate.
 */
async function votesMeanwhile({ cluster }: ScenarioContext): Promise<void> {
  const { servers } = cluster;
  const answers = servers.map((to) => cluster.hold({ to, part: "answer" }));
  const asking = (): number | undefined => servers.find((id) => answers[id].caught.length >= cluster.majority);
  await cluster.reach("the replies to a candidate are held", () => asking() !== undefined, LEADER_WITHIN_MS);
  const first = asking() ?? cluster.rng.pick(servers);
  answers[first].close();
  const others = cluster.rng.shuffle(cluster.except(first));
  const half = others.splice(0, others.length / 2);
  for (const one of half)
    for (const other of others) {
      cluster.cut(one, other);
      cluster.cut(other, one);
    }
  for (const id of cluster.except(first)) cluster.release(answers[id]);
  await cluster.reach("another server wins in the meantime", () => cluster.claimant() !== undefined, LEADER_WITHIN_MS);
  for (const one of cluster.claimant(half) === undefined ? others : half) cluster.cut(one, first);
  cluster.release(answers[first]);
  await cluster.sleep(EXCHANGE_MS);
  cluster.heal();
}
