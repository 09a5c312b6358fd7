import { scenario } from "raftlab/kit";
import { replyIsLost } from "../../shared/goals/versioned-puts";
import { Contest, keepsOthersOut, lockUsers, POLLED_WITHIN_MS } from "../../shared/lock/steps";
import { holdReply } from "../../shared/versioned/held-put";

/**
 * The first put of an acquire succeeds, but its reply is lost. The client gets ErrMaybe, and must find out that it
 * holds the lock.
 */
export default scenario(
  "a client has the lock and doesn't know it",
  {
    plan: "lose the reply to a client's first put in acquire, while a second client wants the lock.",
    points: 12,
    goals: ["service", replyIsLost("acquire")],
    servers: 1,
    faults: ["hold", "lose"],
  },
  async (context) => {
    const { cluster } = context;
    const [winner, other] = await lockUsers(context, 2);
    const contest = new Contest(context);
    const reply = await holdReply(cluster, winner, () => contest.enter(winner, 1, POLLED_WITHIN_MS));
    contest.enter(other);
    await cluster.sleep(50);
    reply.drop();
    await contest.finish();
    await keepsOthersOut(context, [other, winner]);
  },
);
