import { beforeAnswer, elect, goal, scenario, type Clerk, type ScenarioContext } from "raftlab/kit";
import { anotherServes, reboot, skipTime, untilDown } from "../../shared/cluster-steps";
import { elections } from "../../shared/goals/history";
import { isWrite, requestGoal } from "../../shared/goals/requests";

/** Longer than the timeouts that services usually put on a request. */
const AGE_MS = 12_000;

const retryAfterCrash = requestGoal(
  "a client retries a write after the leader crashed between commit and reply",
  isWrite,
  ({ operation, n }, run) =>
    run
      .all("crash")
      .some(
        (crash) => crash.cut > 0 && crash.n < n && run.between("apply", crash.server, operation.n, crash.n).length > 0,
      ),
);

const leadsAfterRestart = goal("a leader restarts, and leads again", (run) =>
  run
    .all("crash")
    .some(
      ({ server, n, cut }) =>
        cut === 0 &&
        run.stateAt(server, n).isLeader &&
        elections(run).some((election) => election.n > n && election.server === server),
    ),
);

/**
 * The leader crashes after an append is committed, but before it replies. When the client retries, the next leader must
 * know that the append is done, even if the next leader is the crashed server after its restart.
 */
export default scenario(
  "a crash between commit and reply",
  {
    plan: "crash the leader after it commits an append but before it replies, and let the client retry.",
    points: 4,
    goals: ["failover", retryAfterCrash, leadsAfterRestart],
    servers: 3,
    faults: ["disconnect", "pause", "crash", "crash within", "restart"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const [clerk, other] = await clients.several(2);
    await clients.append(clerk, "k1", "(a0)");
    for (const [round, isReplaced] of [true, false, true].entries()) {
      const leader = await demands.leader();
      cluster.crashWithin(leader, beforeAnswer());
      void clerk.append("k1", `(${round})`);
      await untilDown(cluster, "the leader crashes between commit and reply", leader, 1_500);
      cluster.callOffCrashes();
      // Either the other two elect a leader that has the entry, or the old leader restarts before they can.
      if (isReplaced) await demands.leader();
      if (round > 0) void other.append("k1", `(b${round})`);
      await cluster.restart(leader);
      await clients.answered(clerk, other);
    }
    await leadsAgain(context, clerk);
    await anotherServes(context, clerk);
    await clients.get(clerk, "k1");
  },
);

/**
 * A leader restarts and is re-elected, twice. It replays its old entries while a new request is waiting. The entries
 * must have the same effect as the first time, and none of them may be mistaken for the new request.
 */
async function leadsAgain({ cluster, demands, clients }: ScenarioContext, clerk: Clerk): Promise<void> {
  await skipTime(cluster, AGE_MS);
  await clients.get(clerk, "k1");
  const leader = await demands.leader();
  for (const life of [1, 2]) {
    await reboot(cluster, leader);
    await elect(cluster, leader);
    await clients.get(clerk, "k1");
    await clients.append(clerk, "k1", `(c${life})`);
  }
}
