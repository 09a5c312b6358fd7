import { scenario } from "raftlab/kit";
import { rivalWritesFirst } from "../../shared/goals/versioned-puts";
import { holdReply, untilIdle } from "../../shared/versioned/held-put";
import { beginPut, read, readBack } from "../../shared/versioned/traffic";

/**
 * A put succeeds, but its reply is lost, so the server rejects the retry. In the second round, another clerk writes
 * before the retry. The first round's uncertain outcome must not affect the result of the clerk's put in the second
 * round.
 */
export default scenario(
  "the reply to a put is lost",
  {
    plan: "lose the reply to a put, once with and once without another clerk's write before the retry.",
    points: 12,
    goals: ["service", rivalWritesFirst("put", "reply")],
    servers: 1,
    faults: ["hold", "lose"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [clerk, other] = await clients.several(2);
    for (const isOverwritten of [false, true]) {
      const version = await read(context, clerk, "k");
      const reply = await holdReply(cluster, clerk, () => beginPut(context, clerk, "k", version));
      if (isOverwritten) {
        void beginPut(context, other, "k", version + 1);
        await untilIdle(cluster, other);
      }
      reply.drop();
      await clients.answered(clerk);
      await readBack(context, clerk, ["k"]);
    }
  },
);
