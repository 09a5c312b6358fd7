import { scenario } from "raftlab/kit";
import { anotherServes, ODD_TEXTS, writeOddTexts } from "../../shared/replicated/index";

/** Writes unusual strings as keys and values. The next leader must return them unchanged. */
export default scenario(
  "arbitrary keys and values",
  {
    plan: "write unusual strings as keys and values, and read them back under a new leader.",
    points: 3,
    goals: ["failover"],
    servers: 3,
    faults: ["disconnect"],
  },
  async (context) => {
    const { clients } = context;
    const clerk = await clients.clerk();
    await writeOddTexts(context, clerk);
    await anotherServes(context, clerk, ODD_TEXTS);
  },
);
