import {
  elect,
  ELECTION_GRACE_MS,
  isUnsolicited,
  LEADER_WITHIN_MS,
  scenario,
  SETTLE_MS,
  untilRequestFrom,
  type ScenarioContext,
} from "raftlab/kit";
import { askersIn, holdCandidates } from "../../shared/candidates";
import { sleepBetween, splitOff } from "../../shared/cluster-steps";
import { winsTooLate } from "../../shared/goals/elections";
import { oldRequestOfNewLeader, resumesReplaced } from "../../shared/goals/former-leaders";
import { ANNOUNCED_WITHIN_MS } from "../../shared/messages";

/**
 * A leader is paused for longer than an election takes. When it resumes, it finds a newer term (Raft §5.1). Its last
 * heartbeats are delayed until the others are electing a successor, and are delivered again once the old leader is
 * re-elected.
 */
export default scenario(
  "a paused leader comes back",
  {
    plan: "pause a candidate and then a leader, and resume each after the others have moved on.",
    points: 4,
    goals: ["re-election", resumesReplaced, oldRequestOfNewLeader, winsTooLate],
    servers: 3,
    faults: ["pause", "hold", "echo", "duplicate", "partition", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await pausedCandidate(context);
    const leader = await demands.calm(0);
    const { term } = cluster.server(leader);
    const others = cluster.except(leader);
    const late = cluster.hold({ from: leader, part: "request" });
    await cluster.reach("the last heartbeats are held", () => late.caught.length >= others.length, SETTLE_MS);
    const heartbeats = [...late.caught];
    cluster.pause(leader);
    const votes = cluster.reach(
      "the others reach a later term",
      () => others.every((id) => cluster.server(id).term > term),
      LEADER_WITHIN_MS,
    );
    await Promise.all([demands.leader(), votes.then(() => cluster.release(late))]);
    await sleepBetween(cluster, 0, 1_000);
    cluster.resume(leader);
    await demands.calm(ELECTION_GRACE_MS);
    if (await elect(cluster, leader)) await cluster.deliverAgain(heartbeats, { thenWaitMs: 1 });
    await demands.calm(0);
    await onlyFormerLeaders(context);
  },
);

/**
 * The first candidate is paused while the others vote for it. It gets their votes together with the news of a later
 * term.
 */
async function pausedCandidate({ cluster, demands }: ScenarioContext): Promise<void> {
  const requests = holdCandidates(cluster, cluster.servers);
  await cluster.reach("the candidate's requests are held", () => askersIn(requests).length > 0, LEADER_WITHIN_MS);
  const [candidate] = askersIn(requests);
  cluster.release(requests);
  if (candidate === undefined) return;
  cluster.pause(candidate);
  await demands.leader();
  cluster.resume(candidate);
}

/**
 * Two leaders learn of a later term from the third server's replies. Then it leaves, and one of them must start an
 * election.
 */
async function onlyFormerLeaders({ cluster, demands }: ScenarioContext): Promise<void> {
  const first = await demands.leader();
  splitOff(cluster, first);
  const second = await demands.leader();
  const [third] = cluster.except(first, second);
  const requests = cluster.hold({ from: third, where: isUnsolicited });
  cluster.partition([first], [second], [third]);
  await untilRequestFrom(cluster, third);
  for (const leader of [first, second]) {
    splitOff(cluster, leader, third);
    await cluster.waitUpTo(ANNOUNCED_WITHIN_MS, () => !cluster.server(leader).isLeader);
  }
  cluster.partition([first, second], [third]);
  requests.drop();
  await demands.leader();
  cluster.heal();
}
