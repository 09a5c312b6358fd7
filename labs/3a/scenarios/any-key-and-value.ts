import { reliable, scenario } from "raftlab/kit";
import { readAnyText, writeAnyText } from "../../shared/any-text";
import { anotherServes } from "../../shared/change-of-leader";

/** A key that was never written reads as the empty text, and an append to it is a put. */
export default scenario(
  "any text is a key, and a value",
  {
    points: 4,
    shows: ["failover"],
    servers: 3,
    network: reliable,
    quick: 1,
    promises: ["disconnect"],
  },
  async (stage) => {
    const clerk = await stage.clients.clerk();
    await writeAnyText(stage, clerk);
    await anotherServes(stage, clerk);
    await readAnyText(stage, clerk);
  },
);
