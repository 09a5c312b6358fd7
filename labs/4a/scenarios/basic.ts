import { scenario } from "raftlab/kit";
import { allServersCount, increment } from "../../shared/counter/steps";

/** Each increment returns the next count, and all servers execute it. Corresponds to MIT's TestBasic4A. */
export default scenario(
  "sequential increments",
  {
    plan: "increment the counter ten times in a row, and check the count on every server.",
    points: 8,
    goals: ["service"],
    servers: 3,
    classic: true,
  },
  async (context) => {
    const { clients } = context;
    const clerk = await clients.clerk();
    await increment(context, clerk, 10);
    await allServersCount(context, clerk);
  },
);
