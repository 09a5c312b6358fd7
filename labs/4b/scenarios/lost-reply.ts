import { scenario } from "raftlab/kit";
import { beginPut, holdReply, read, readBack, retryMeetsNewLeader } from "../../shared/replicated/index";

/**
 * A put succeeds, but its reply is lost, so the retry is rejected. In the second round, a new leader gets the retry.
 */
export default scenario(
  "the reply to a put is lost",
  {
    plan: "lose the reply to a put, once with and once without a change of leader before the retry.",
    points: 6,
    goals: ["failover", retryMeetsNewLeader],
    servers: 3,
    faults: ["hold", "disconnect", "lose"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const clerk = await clients.clerk();
    for (const isDeposed of [false, true]) {
      const version = await read(context, clerk, "k");
      const leader = await demands.leader();
      const reply = await holdReply(cluster, clerk, () => beginPut(context, clerk, "k", version));
      if (isDeposed) cluster.disconnect(leader);
      reply.drop();
      await clients.answered(clerk);
      await readBack(context, clerk, ["k"]);
    }
    demands.noSnapshot();
  },
);
