import { scenario } from "raftlab/kit";
import { replyIsLost } from "../../shared/goals/versioned-puts";
import { holdReply } from "../../shared/versioned/held-put";
import { beginPut, readBack } from "../../shared/versioned/traffic";

/**
 * Clerks run one after another, and each loses the reply to its put. A server that kept state per clerk would give
 * itself away by accepting the retry. This test replaces MIT's TestMemPutManyClientsReliable, which measures the heap.
 */
export default scenario(
  "the server keeps no state per clerk",
  {
    plan: "let twelve clerks write one key in turn, and lose the first reply to each.",
    points: 10,
    goals: ["service", replyIsLost("put")],
    servers: 1,
    classic: true,
    faults: ["hold", "lose"],
  },
  async (context) => {
    const { cluster, clients } = context;
    for (let version = 0; version < 12; version++) {
      const clerk = await clients.clerk();
      const reply = await holdReply(cluster, clerk, () => beginPut(context, clerk, "k", version));
      reply.drop();
      await clients.answered(clerk);
    }
    await readBack(context, await clients.clerk(), ["k"]);
  },
);
