import { ARRIVAL_MS, ELECTION_GRACE_MS, goal, scenario, SETTLE_MS } from "raftlab/kit";
import { disconnectLeader, releaseShuffled, sleepBetween } from "../../shared/cluster-steps";
import { releasedMessages } from "../../shared/goals/history";

/** The number of rounds in which candidates preempt each other. */
const ROUNDS = 4;

const rivals = goal("two candidates' requests cross", (run) => {
  const requests = releasedMessages(run).filter(({ sender }) => !sender.isLeader);
  return requests.some((one) =>
    requests.some(
      (other) => other.from === one.to && other.to === one.from && other.sent.n < one.n && one.sent.n < other.n,
    ),
  );
});

/**
 * Several servers run for leader at once, and their requests are interleaved so that they preempt each other. Once the
 * network is stable, one of them must win and stay leader (Paxos Made Simple §2.4).
 */
export default scenario(
  "dueling proposers",
  {
    plan: "cut off the leader, and keep delivering several candidates' requests together in random order.",
    points: 4,
    goals: ["re-election", "agreement", rivals],
    servers: 5,
    faults: ["hold", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const leader = await disconnectLeader(context);
    for (let round = 0; round < ROUNDS; round++) {
      const hold = cluster.hold({ from: cluster.except(leader), part: "request" });
      const runners = (): number => new Set(hold.caught.map(({ from }) => from)).size;
      const wanted = cluster.rng.int(2, 3);
      await cluster.reach("several servers run for leader", () => runners() >= wanted, ELECTION_GRACE_MS);
      await cluster.sleep(ARRIVAL_MS);
      releaseShuffled(cluster, hold);
      await sleepBetween(cluster, 0, 20);
    }
    await demands.agree("set b");
    cluster.heal();
    await demands.leader();
    await cluster.sleep(SETTLE_MS);
    await demands.agree("set c");
  },
);
