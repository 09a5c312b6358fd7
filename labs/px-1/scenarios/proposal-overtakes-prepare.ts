import { ARRIVAL_MS, goal, hasReached, scenario, SETTLE_MS, type ScenarioContext } from "raftlab/kit";
import { drawRoles, healAndAgree } from "../../shared/cluster-steps";
import { appliedAt } from "../../shared/goals/history";
import { lateProposals } from "../../shared/goals/proposals";
import { propose } from "../../shared/propose";

/** The most rounds that the test plays to reach its goal. */
const ROUNDS = 3;

const overtaken = goal(
  "an acceptor that missed a ballot's prepare request gets its proposal, and then an older one",
  (run) =>
    lateProposals(run).some(({ from, to, n, sent, sender, index }) => {
      const news = run.deliveries.filter(
        (each) => each.to === to && each.from !== from && sent.n < each.n && each.n < n,
      );
      const isUnprepared = news[0]?.before.term === sender.term && news.every((each) => each.sender.isLeader);
      return isUnprepared && appliedAt(run, news[0].from, n) >= index && appliedAt(run, to, n) < index;
    }),
);

/**
 * An acceptor gets a new leader's proposal before it has seen that ballot's prepare request. Accepting a proposal
 * implies a promise. So when the former leader's proposal for the same slot finally arrives, it must not replace the
 * accepted one (Paxos Made Simple §2.2, P1a).
 */
export default scenario(
  "a proposal overtakes its prepare request",
  {
    plan: "give an acceptor a new leader's proposal without its prepare request, and then the old leader's.",
    points: 4,
    goals: ["succession", overtaken],
    servers: 5,
    faults: ["hold", "partition", "disconnect", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (let round = 0; round < ROUNDS && !hasReached(cluster, overtaken); round++) await overtake(context);
  },
);

async function overtake(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [former, acceptor, ...others] = await drawRoles(context);
  // The acceptor is paused while the others elect a leader. Otherwise it would time out, and promise a ballot of its
  // own.
  cluster.pause(acceptor);
  cluster.partition([former], [acceptor], others);
  const late = cluster.hold({ from: former, to: acceptor, part: "request" });
  await propose(context, former, [acceptor], 3);
  late.close();
  await demands.agree("set c");

  const leader = await demands.leader();
  const [mate, away] = cluster.rng.shuffle(others.filter((id) => id !== leader));
  cluster.partition([leader, acceptor, mate], [away], [former]);
  const { applied } = cluster.server(leader);
  await propose(context, leader, [acceptor]);
  cluster.resume(acceptor);
  await cluster.reach("the leader decides the slot", () => cluster.server(leader).applied > applied, SETTLE_MS);

  // In the remaining majority, only the acceptor has the decided command.
  cluster.heal();
  cluster.disconnect(leader, mate);
  cluster.release(late);
  await cluster.sleep(ARRIVAL_MS);
  await demands.agree("set d");
  await healAndAgree(context, "set e");
}
