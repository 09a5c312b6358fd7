import { scenario } from "raftlab/kit";
import { put, read, readBack, write } from "../../shared/versioned/traffic";

/** One clerk tries every case of get and put, on two keys. Corresponds to MIT's TestReliablePut. */
export default scenario(
  "one clerk tries every case of get and put",
  {
    plan: "get and put missing and existing keys, with right and wrong versions.",
    points: 10,
    goals: ["service"],
    servers: 1,
    classic: true,
  },
  async (context) => {
    const { clients } = context;
    const clerk = await clients.clerk();
    for (const key of ["k", "other"]) {
      await read(context, clerk, key);
      await put(context, clerk, key, 1_000);
      await read(context, clerk, key);
      await put(context, clerk, key, 0);
      await put(context, clerk, key, 0);
      await write(context, clerk, key);
    }
    await readBack(context, clerk, ["k", "other"]);
  },
);
