import { scenario } from "raftlab/kit";
import { rivalWritesFirst } from "../../shared/goals/versioned-puts";
import { Contest, keepsOthersOut, LOCK, lockUsers, POLLED_WITHIN_MS } from "../../shared/lock/steps";
import { holdRequest, untilIdle } from "../../shared/versioned/held-put";

/**
 * Two clients start to acquire the lock at the same time. One client's first put is lost, and the other gets the lock
 * before the retry.
 */
export default scenario(
  "a client gets ErrMaybe and doesn't have the lock",
  {
    plan: "let two clients ask for the lock at once, and lose the first put of one of them.",
    points: 12,
    goals: ["service", rivalWritesFirst("acquire", "request")],
    servers: 1,
    faults: ["hold", "lose"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [loser, winner] = await lockUsers(context, 2);
    const contest = new Contest(context);
    const request = await holdRequest(cluster, loser, () => {
      contest.enter(loser);
      void winner.ask("acquire", LOCK);
    });
    await untilIdle(cluster, winner);
    request.drop();
    await clients.answered(winner);
    await cluster.sleep(POLLED_WITHIN_MS);
    await clients.ask(winner, "release", LOCK);
    await contest.finish();
    await keepsOthersOut(context, [loser, winner]);
  },
);
