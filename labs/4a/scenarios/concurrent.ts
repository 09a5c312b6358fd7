import { scenario } from "raftlab/kit";
import { allServersCount, increment, submitAt } from "../../shared/counter/steps";

/**
 * The leader gets fifty concurrent submits, and each must return its own result. Corresponds to MIT's TestConcurrent4A.
 */
export default scenario(
  "fifty submits at once",
  {
    plan: "send the leader fifty submits at once.",
    points: 8,
    goals: ["service"],
    servers: 3,
    classic: true,
  },
  async (context) => {
    const { demands, clients } = context;
    const clerk = await clients.clerk();
    await increment(context, clerk);
    submitAt(context, clerk, await demands.leader(), 50);
    await clients.answered(clerk);
    await allServersCount(context, clerk);
  },
);
