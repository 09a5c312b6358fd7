import { ELECTION_GRACE_MS, LEADER_WITHIN_MS, reliable, scenario, type ScenarioContext } from "raftlab/kit";
import { anotherLeads } from "../../shared/change-of-leader";

/** A request, its answer, and what follows from that, ms. */
const EXCHANGE_MS = 8;

/**
 * Answers to requests for votes are held back until their candidates are in later terms, and then arrive at once:
 * an old answer says nothing about a new election (Raft §5.2).
 */
export default scenario(
  "votes from an older term",
  { points: 5, shows: ["re-election"], servers: 5, network: reliable, promises: ["disconnect", "cut", "hold"] },
  async (stage) => {
    const { cluster, demands } = stage;
    await votesMeanwhile(stage);
    for (let round = 0; round < 3; round++) {
      const hold = cluster.hold({ part: "answer" });
      await cluster.sleep(cluster.dice.int(700, 2_200));
      cluster.release(hold, (caught) => cluster.dice.shuffle(caught));
      await cluster.sleep(cluster.dice.int(0, 300));
    }
    await anotherLeads(stage);
    await demands.calm(ELECTION_GRACE_MS);
  },
);

/**
 * The first who asks hears its answers late. Meanwhile it votes for another server, whom half of the others don't hear:
 * they would vote for the first one still.
 */
async function votesMeanwhile({ cluster }: ScenarioContext): Promise<void> {
  const { servers } = cluster;
  const answers = servers.map((to) => cluster.hold({ to, part: "answer" }));
  const asking = (): number | undefined => servers.find((id) => answers[id].caught.length >= cluster.majority);
  await cluster.reach("a candidate's answers are held", () => asking() !== undefined, LEADER_WITHIN_MS);
  const first = asking() ?? cluster.dice.pick(servers);
  answers[first].close();
  const others = cluster.dice.shuffle(cluster.except(first));
  const half = others.splice(0, others.length / 2);
  for (const one of half)
    for (const other of others) {
      cluster.cut(one, other);
      cluster.cut(other, one);
    }
  for (const id of cluster.except(first)) cluster.release(answers[id]);
  await cluster.reach("another server wins meanwhile", () => cluster.claimant() !== undefined, LEADER_WITHIN_MS);
  for (const one of cluster.claimant(half) === undefined ? others : half) cluster.cut(one, first);
  cluster.release(answers[first]);
  await cluster.sleep(EXCHANGE_MS);
  cluster.heal();
}
