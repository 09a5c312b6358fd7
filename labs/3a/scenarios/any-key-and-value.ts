import { scenario } from "raftlab/kit";
import { readAnyText, writeAnyText } from "../../shared/any-text";
import { anotherServes } from "../../shared/cluster-steps";

/**
 * Any string works as a key or a value. A missing key reads as the empty string, and appending to it acts like a put.
 */
export default scenario(
  "any string works as a key or a value",
  {
    plan: "write unusual strings as keys and values, and read them back under a new leader.",
    points: 4,
    goals: ["failover"],
    servers: 3,
    faults: ["disconnect"],
  },
  async (context) => {
    const clerk = await context.clients.clerk();
    await writeAnyText(context, clerk);
    await anotherServes(context, clerk);
    await readAnyText(context, clerk);
  },
);
