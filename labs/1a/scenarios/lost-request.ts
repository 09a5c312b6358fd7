import { scenario } from "raftlab/kit";
import { rivalWritesFirst } from "../../shared/goals/versioned-puts";
import { holdRequest, untilIdle } from "../../shared/versioned/held-put";
import { beginPut, read, readBack } from "../../shared/versioned/traffic";

/**
 * The first attempt at a put is lost. The retry succeeds, finds no such key, or finds that another clerk wrote first.
 */
export default scenario(
  "a put request is lost",
  {
    plan: "lose the first attempt of three puts, and let another clerk overtake the last one.",
    points: 12,
    goals: ["service", rivalWritesFirst("put", "request")],
    servers: 1,
    faults: ["hold", "lose"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [clerk, other] = await clients.several(2);
    for (const [key, version, isOvertaken] of [
      ["k", 0, false],
      ["missing", 1_000, false],
      ["k", 1, true],
    ] as const) {
      const request = await holdRequest(cluster, clerk, () => beginPut(context, clerk, key, version));
      if (isOvertaken) {
        void beginPut(context, other, key, version);
        await untilIdle(cluster, other);
      }
      request.drop();
      await clients.answered(clerk);
      await read(context, clerk, key);
    }
    await readBack(context, clerk, ["k"]);
  },
);
