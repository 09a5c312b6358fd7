import {
  ELECTION_GRACE_MS,
  isUnasked,
  LEADER_WITHIN_MS,
  reliable,
  scenario,
  SETTLE_MS,
  untilNotDeposed,
  type Hold,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { anotherLeads } from "../../shared/change-of-leader";
import { nextCandidate } from "../../shared/held-vote";

/** Long enough for a candidate to ask again, and shorter than most election timeouts, ms. */
const SLOW_VOTE_MS = 200;

/**
 * A candidate whose votes were held back is alone in a later term, where nobody hears it, when they arrive: they elect
 * nobody in that term (Raft §5.2). The schedule is steered.
 */
export default scenario(
  "old votes for a candidate that is alone",
  {
    points: 5,
    shows: ["re-election"],
    servers: 5,
    network: reliable,
    promises: ["disconnect", "partition", "cut", "hold", "lose"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    const hold = cluster.hold({ part: "answer" });
    const answers = (id: number): number => hold.caught.filter(({ to }) => to === id).length;
    const asked = (): number | undefined => cluster.servers.find((id) => answers(id) >= cluster.majority);
    await cluster.reach("a majority's answers are held", () => asked() !== undefined, ELECTION_GRACE_MS);
    const candidate = asked();
    if (candidate === undefined) cluster.release(hold);
    else await campaignAlone(stage, hold, candidate);
    cluster.heal();
    await cluster.sleep(ELECTION_GRACE_MS);
    await oneSlowVoter(stage);
    await onlyVotesAreLate(stage);
    await anotherLeads(stage);
    await demands.calm(ELECTION_GRACE_MS);
  },
);

/** A candidate goes on to a later term where nobody hears it; then come the answers to what it asked in the one before. */
async function campaignAlone({ cluster, demands }: ScenarioContext, answers: Hold, candidate: NodeId): Promise<void> {
  const { term } = cluster.server(candidate);
  for (const other of cluster.except(candidate)) {
    cluster.cut(candidate, other);
    cluster.cut(other, candidate);
  }
  await cluster.reach(
    "the candidate raises its term alone",
    () => cluster.server(candidate).term > term,
    ELECTION_GRACE_MS,
  );
  // One that asks first whether it could win has no later term: then all answers just arrive.
  const isLater = cluster.server(candidate).term > term;
  for (const other of cluster.except(candidate)) cluster.mend(other, candidate);
  cluster.release(answers, (caught) => caught.filter(({ to }) => !isLater || to === candidate));
  if (isLater) await demands.noLeader([candidate], 100);
}

/** A candidate reaches one voter, whose answers are slow. However often it asks, that is one vote. */
async function oneSlowVoter({ cluster, demands }: ScenarioContext): Promise<void> {
  const leader = await demands.leader();
  const candidate = await nextCandidate(cluster, leader);
  const voter = cluster.dice.pick(cluster.except(leader, candidate));
  cluster.partition([candidate, voter], cluster.except(candidate, voter));
  const votes = cluster.hold({ from: voter, to: candidate });
  const { term } = cluster.server(candidate);
  await cluster.sleep(SLOW_VOTE_MS);
  await cluster.reach(
    "the slow voter answers twice, or the term ends",
    () => votes.caught.length > 1 || cluster.server(candidate).term > term,
    SETTLE_MS,
  );
  cluster.release(votes);
  await cluster.sleep(SLOW_VOTE_MS);
  cluster.heal();
}

/** The first part once more, for programs with pre-votes: these are answered, so that the candidate does get to a later term. */
async function onlyVotesAreLate({ cluster, demands }: ScenarioContext): Promise<void> {
  await untilNotDeposed(cluster, await demands.leader());
  const sent = cluster.capture({ part: "request" });
  const candidate = await nextCandidate(cluster, await demands.leader());
  const { term } = cluster.server(candidate);
  const stoodAtUs = cluster.nowUs;
  const others = cluster.except(candidate);
  const votes = cluster.hold({ to: candidate, part: "answer" });
  const rivals = cluster.hold({ from: others, where: isUnasked });
  await cluster.sleep(SLOW_VOTE_MS);
  votes.close();
  // One that asks again in the same term would win.
  const asked = sent.seen.find(({ from, sentAtUs }) => from === candidate && sentAtUs >= stoodAtUs);
  const repeated = cluster.hold({ from: candidate, where: ({ text }) => text === asked?.text });
  await cluster.reach(
    "the candidate raises its term while its votes are held",
    () => cluster.server(candidate).term > term,
    LEADER_WITHIN_MS,
  );
  repeated.drop();
  for (const other of others) cluster.cut(candidate, other);
  cluster.release(votes);
  rivals.drop();
  await cluster.sleep(SLOW_VOTE_MS);
  cluster.heal();
}
