import {
  AGREE_WITHIN_MS,
  ARRIVAL_MS,
  ELECTION_GRACE_MS,
  isUnsolicited,
  LEADER_WITHIN_MS,
  SAVED_MS,
  scenario,
  untilRequestFrom,
  type Cluster,
  type Hold,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import {
  askersIn,
  askFirst,
  failElection,
  highestTerm,
  holdCandidates,
  pauseTwoCandidates,
} from "../../shared/candidates";
import { disconnectFollower, drawRoles, healAndAgree, sleepBetween, submit } from "../../shared/cluster-steps";
import { followerIsAsked } from "../../shared/goals/elections";
import { outdatedAsks } from "../../shared/goals/replication";
import { ANNOUNCED_WITHIN_MS } from "../../shared/messages";

/**
 * A server with an outdated log keeps asking for votes. It must not get any, and must not keep the others from electing
 * a leader (Raft §5.4.1).
 */
export default scenario(
  "a candidate with an older log",
  {
    plan: "hold elections between servers whose logs differ, with the lagging one asking again and again.",
    points: 3,
    goals: ["succession", outdatedAsks, followerIsAsked],
    servers: 3,
    faults: ["disconnect", "echo", "duplicate", "pause", "hold", "cut", "lose"],
  },
  async (context) => {
    await loserFollows(context);
    for (const isVoterPaused of [false, true]) await askAgainAndAgain(context, { isVoterPaused });
    await outdatedVoter(context);
    await onlyTheFormerLeader(context);
  },
);

/**
 * The outdated server's requests keep arriving, from the instant at which the leader leaves. With `isVoterPaused`, the
 * voter gets them only after any lease has ended.
 */
async function askAgainAndAgain(
  context: ScenarioContext,
  { isVoterPaused }: { isVoterPaused: boolean },
): Promise<void> {
  const { cluster, demands } = context;
  const [leader, current, behind] = await drawRoles(context);
  cluster.disconnect(behind);
  await demands.agree("set b");
  await demands.agree("set b");
  await sleepBetween(cluster, 0, 500);

  const capture = cluster.capture({ from: behind, to: current, part: "request" });
  await untilRequestFrom(cluster, behind);
  cluster.disconnect(leader);
  cluster.reconnect(behind);
  const led = (): boolean => cluster.server(current).isLeader;
  if (isVoterPaused) await askFirst(cluster, behind, current);
  const echoing = cluster.deliverAgain(capture.seen, { everyMs: 50, forMs: 2 * AGREE_WITHIN_MS, until: led });
  await demands.leader();
  await demands.agree("set c");
  await healAndAgree(context, "set d");
  await echoing;
  capture.close();
}

/**
 * A disconnected leader accepts an entry, and is then reconnected to one follower. If they hold an election, only the
 * former leader can win it, because its log is longer.
 */
async function onlyTheFormerLeader(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const leader = await demands.leader();
  cluster.disconnect(leader, cluster.rng.pick(cluster.except(leader)));
  await submit(context, leader, "set e");
  await cluster.sleep(ELECTION_GRACE_MS);
  cluster.reconnect(leader);
  await demands.agree("set f");
}

/** Two candidates ask in the same term. The loser has voted for itself, but must accept the winner's entries. */
async function loserFollows({ cluster, demands }: ScenarioContext): Promise<void> {
  const requests = holdCandidates(cluster, cluster.servers);
  await cluster.reach("two candidates' requests are held", () => askersIn(requests).length > 1, LEADER_WITHIN_MS);
  cluster.release(requests);
  await demands.agree("set a");
}

/** The outdated server is the only voter for two candidates of one term. */
async function outdatedVoter(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [leader, voter] = await disconnectFollower(context);
  await demands.agree("set g");
  cluster.reconnect(voter);
  const repeated = await failElection(cluster, leader);
  const requests = holdCandidates(cluster, cluster.except(voter));
  const [candidates] = await Promise.all([pauseTwoCandidates(cluster, requests), keepFromStanding(cluster, voter)]);
  if (candidates.length === 2) await askInTurn(cluster, requests, voter, candidates);
  else cluster.release(requests);
  repeated.drop();
  for (const id of cluster.servers) cluster.resume(id);
  await cluster.sleep(SAVED_MS);
  await healAndAgree(context, "set h");
}

/**
 * Pauses the outdated server, unless it has to answer pre-votes. In that case, its log keeps it from becoming a
 * candidate.
 */
async function keepFromStanding(cluster: Cluster, voter: NodeId): Promise<void> {
  const term = highestTerm(cluster);
  const asked = cluster.capture({ to: voter, where: isUnsolicited });
  cluster.pause(voter);
  await cluster.waitUpTo(LEADER_WITHIN_MS, () => asked.seen.length > 0);
  asked.close();
  if (highestTerm(cluster) === term) cluster.resume(voter);
}

/**
 * The winner is elected, and repairs the voter's log. The loser's request arrives when any lease of the winner has run
 * out.
 */
async function askInTurn(cluster: Cluster, requests: Hold, voter: NodeId, [loser, winner]: NodeId[]): Promise<void> {
  const late = cluster.hold({ from: loser });
  cluster.cut(winner, loser);
  cluster.release(requests);
  await cluster.sleep(ARRIVAL_MS);
  for (const id of [voter, winner]) cluster.resume(id);
  await cluster.sleep(ANNOUNCED_WITHIN_MS);
  cluster.disconnect(winner);
  for (const id of [voter, winner]) cluster.pause(id);
  await cluster.sleep(ELECTION_GRACE_MS);
  cluster.release(late);
  await cluster.sleep(ARRIVAL_MS);
  cluster.resume(voter);
  await cluster.sleep(SAVED_MS);
}
