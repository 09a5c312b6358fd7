import { duplicating, reordering, scenario } from "raftlab/kit";
import { putIsLate } from "../../shared/goals/versioned-puts";
import { holdReply, holdRequest } from "../../shared/versioned/held-put";
import { beginPut, read, readBack, withTraffic } from "../../shared/versioned/traffic";

/**
 * Delays a put, and then a reply, for so long that the clerk may retry. Then the network reorders and duplicates
 * messages.
 */
export default scenario(
  "late and repeated messages",
  {
    plan: "delay puts and their replies by up to 8 s, and then run three clerks on a network that reorders messages.",
    points: 8,
    goals: ["service", putIsLate(3_000)],
    servers: 1,
    faults: ["hold", "duplicate", "delay"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerk = await clients.clerk();
    for (const lateMs of [300, 3_000, 8_000])
      for (const hold of [holdRequest, holdReply]) {
        const version = await read(context, clerk, "k0");
        const late = await hold(cluster, clerk, () => beginPut(context, clerk, "k0", version));
        late.close();
        await cluster.sleep(lateMs);
        cluster.release(late);
        await clients.answered(clerk);
      }
    cluster.become({
      ...duplicating,
      name: "duplicating and reordering",
      longPpm: reordering.longPpm,
      longUs: reordering.longUs,
    });
    const [, keys] = await withTraffic(context, { clerks: 3, rounds: 8, keys: 1, thinkMs: 50 });
    await readBack(context, clerk, keys);
  },
);
