import { scenario } from "raftlab/kit";
import { anotherServes, putsInARow } from "../../shared/replicated/index";

/** One clerk sends each put as soon as the previous one returns. Corresponds to MIT's TestSpeed4B. */
export default scenario(
  "puts are fast",
  {
    plan: "time 60 puts that one clerk sends one after another.",
    points: 4,
    goals: ["failover"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
    measuresSpeed: true,
  },
  async (context) => {
    const { clients } = context;
    const clerk = await clients.clerk();
    await putsInARow(context, clerk, "k", 60);
    await anotherServes(context, clerk, ["k"]);
  },
);
