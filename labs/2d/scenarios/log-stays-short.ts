import { scenario } from "raftlab/kit";
import { burst, smallAtRest, SNAPSHOT_EVERY } from "../../shared/compaction";

/** Large enough to expose a log that is never compacted. */
const COMMAND_BYTES = 400;

/**
 * Submits many large commands, in bursts that are longer than the snapshot interval. Whenever the cluster is idle, the
 * saved log must be short on the leader, on the followers and on servers that fell behind (Raft §7).
 */
export default scenario(
  "the log stays short in the long run",
  {
    plan: "commit bursts of large commands with one server cut off, and measure the saved state after its return.",
    points: 4,
    goals: ["compaction"],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "snapshot"],
  },
  async (context) => {
    const { cluster } = context;
    await context.demands.agree("set a");
    for (let round = 0; round < 3; round++) {
      const absent = cluster.rng.pick(cluster.servers);
      cluster.disconnect(absent);
      await burst(context, 35, COMMAND_BYTES);
      cluster.reconnect(absent);
      await burst(context, 5, COMMAND_BYTES);
      await smallAtRest(context, COMMAND_BYTES);
    }
  },
);
