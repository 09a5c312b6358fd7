import { scenario } from "raftlab/kit";
import { requestIsLost, rivalWritesFirst } from "../../shared/goals/versioned-puts";
import { Contest, LOCK, lockUsers, POLLED_WITHIN_MS } from "../../shared/lock/steps";
import { holdReply, holdRequest, untilIdle } from "../../shared/versioned/held-put";

/**
 * A release succeeds, but its reply is lost. The retry arrives while a second client holds the lock and a third one
 * waits. Then the second client's release request is lost.
 */
export default scenario(
  "a release is retried after another client has the lock",
  {
    plan: "lose a reply during one client's release and a request during the next, while others want the lock.",
    points: 14,
    goals: ["service", rivalWritesFirst("release", "reply"), requestIsLost("release")],
    servers: 1,
    faults: ["hold", "lose"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [first, second, third] = await lockUsers(context, 3);
    const contest = new Contest(context);
    await clients.ask(first, "acquire", LOCK);
    const reply = await holdReply(cluster, first, () => first.ask("release", LOCK));
    void second.ask("acquire", LOCK);
    await untilIdle(cluster, second);
    reply.drop();
    await clients.answered(first, second);
    contest.enter(third);
    await cluster.sleep(POLLED_WITHIN_MS);
    const request = await holdRequest(cluster, second, () => second.ask("release", LOCK));
    request.drop();
    await clients.answered(second);
    await contest.finish();
  },
);
