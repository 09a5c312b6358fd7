import { scenario, unreliable } from "raftlab/kit";
import { replyIsLost, requestIsLost } from "../../shared/goals/versioned-puts";
import { readBack, write } from "../../shared/versioned/traffic";

/** One clerk writes 40 versions of a key, and reads each one. Corresponds to MIT's TestUnreliableNet. */
export default scenario(
  "one clerk on an unreliable network",
  {
    plan: "let one clerk read and write a key 40 times while the network loses messages.",
    points: 10,
    goals: ["service", replyIsLost("put"), requestIsLost("put")],
    servers: 1,
    network: unreliable,
    classic: true,
    faults: ["lose", "delay"],
  },
  async (context) => {
    const { clients } = context;
    const clerk = await clients.clerk();
    for (let round = 0; round < 40; round++) await write(context, clerk, "k");
    await readBack(context, clerk, ["k"]);
  },
);
