import { scenario } from "raftlab/kit";
import { put, read, readBack, write } from "../../shared/versioned/traffic";

/** One clerk tries every case of get and put, on two keys. Corresponds to MIT's TestReliablePut. */
export default scenario(
  "one clerk tries every case of get and put",
  {
    summary: "The test set out to get and put missing and existing keys, with right and wrong versions.",
    points: 10,
    goals: ["service"],
    servers: 1,
    classic: true,
  },
  async (stage) => {
    const { clients } = stage;
    const clerk = await clients.clerk();
    for (const key of ["k", "other"]) {
      await read(stage, clerk, key);
      await put(stage, clerk, key, 1_000);
      await read(stage, clerk, key);
      await put(stage, clerk, key, 0);
      await put(stage, clerk, key, 0);
      await write(stage, clerk, key);
    }
    await readBack(stage, clerk, ["k", "other"]);
  },
);
