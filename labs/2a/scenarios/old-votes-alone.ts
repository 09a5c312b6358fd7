import {
  ELECTION_GRACE_MS,
  isUnsolicited,
  LEADER_WITHIN_MS,
  SAVED_MS,
  scenario,
  SETTLE_MS,
  type Hold,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { knownLeader, nextCandidate } from "../../shared/candidates";
import { anotherLeads, splitOff } from "../../shared/cluster-steps";
import { oldMajorityArrives } from "../../shared/goals/elections";

/** Long enough for a candidate to resend its request, but shorter than most election timeouts. */
const SLOW_VOTE_MS = 200;

/**
 * Holds the votes for a candidate until it is isolated and has moved to a later term. The old votes must not elect it
 * in that term (Raft §5.2).
 */
export default scenario(
  "old votes reach an isolated candidate",
  {
    plan: "hold the replies to a candidate, and deliver them after it has moved to a later term.",
    points: 4,
    goals: ["re-election", oldMajorityArrives],
    servers: 5,
    faults: ["disconnect", "partition", "cut", "hold", "lose"],
  },
  async (context) => {
    const { cluster } = context;
    const hold = cluster.hold({ part: "answer" });
    const answers = (id: number): number => hold.caught.filter(({ to }) => to === id).length;
    const asked = (): number | undefined => cluster.servers.find((id) => answers(id) >= cluster.majority);
    await cluster.reach("a majority's replies are held", () => asked() !== undefined, ELECTION_GRACE_MS);
    const candidate = asked();
    if (candidate === undefined) cluster.release(hold);
    else await campaignAlone(context, hold, candidate);
    cluster.heal();
    await oneSlowVoter(context);
    await onlyVotesAreLate(context);
    await anotherLeads(context);
  },
);

/** Isolates a candidate until it moves to a later term, and then delivers the replies to its earlier requests. */
async function campaignAlone({ cluster, demands }: ScenarioContext, answers: Hold, candidate: NodeId): Promise<void> {
  const { term } = cluster.server(candidate);
  for (const other of cluster.except(candidate)) {
    cluster.cut(candidate, other);
    cluster.cut(other, candidate);
  }
  await cluster.reach(
    "the isolated candidate raises its term",
    () => cluster.server(candidate).term > term,
    ELECTION_GRACE_MS,
  );
  // A server that uses pre-votes stays in its term. In that case, deliver all the replies.
  const isLater = cluster.server(candidate).term > term;
  for (const other of cluster.except(candidate)) cluster.mend(other, candidate);
  cluster.release(answers, (caught) => caught.filter(({ to }) => !isLater || to === candidate));
  if (isLater) await demands.noLeader([candidate], 100);
}

/**
 * A candidate can reach only one voter. The replies are slow, so it may ask repeatedly, but must count that vote only
 * once.
 */
async function oneSlowVoter(context: ScenarioContext): Promise<void> {
  const { cluster } = context;
  const leader = await knownLeader(context);
  const candidate = await nextCandidate(cluster, leader);
  const voter = cluster.rng.pick(cluster.except(leader, candidate));
  splitOff(cluster, candidate, voter);
  const votes = cluster.hold({ from: voter, to: candidate });
  const { term } = cluster.server(candidate);
  await cluster.sleep(SAVED_MS);
  // The first replies may include one to a pre-vote.
  const early = Math.max(1, votes.caught.length);
  await cluster.sleep(SLOW_VOTE_MS - SAVED_MS);
  await cluster.reach(
    "the slow voter replies twice, or the term ends",
    () => votes.caught.length > early || cluster.server(candidate).term > term,
    SETTLE_MS,
  );
  cluster.release(votes);
  await cluster.sleep(SLOW_VOTE_MS);
  cluster.heal();
}

/**
 * Like `campaignAlone`, but for programs that use pre-votes. Pre-votes get replies here, so the candidate does reach a
 * later term.
 */
async function onlyVotesAreLate(context: ScenarioContext): Promise<void> {
  const { cluster } = context;
  const leader = await knownLeader(context);
  const sent = cluster.capture({ part: "request" });
  const candidate = await nextCandidate(cluster, leader);
  const { term } = cluster.server(candidate);
  const stoodAtUs = cluster.nowUs;
  const others = cluster.except(candidate);
  const votes = cluster.hold({ to: candidate, part: "answer" });
  const rivals = cluster.hold({ from: others, where: isUnsolicited });
  await cluster.sleep(SLOW_VOTE_MS);
  votes.close();
  // Hold repeated requests, because a candidate that asks again in the same term would win.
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
