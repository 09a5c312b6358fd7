import { scenario } from "raftlab/kit";
import { pickFollower } from "../../shared/cluster-steps";
import { burst, SNAPSHOT_EVERY, twoSnapshots } from "../../shared/compaction";

/** The size of each operation, and the number of bursts before the crash. */
const OPERATION_BYTES = 1_000;
const BURSTS = 8;

/**
 * The most operations that a recovery may transfer. A primary may keep two checkpoint intervals of operations for
 * lagging replicas, and may send them in several kinds of reply.
 */
const OPERATIONS_SENT_MAX = 4 * 2 * SNAPSHOT_EVERY;

/**
 * A replica restarts without its log, long after the first checkpoints (VR §5.1). It must recover from a checkpoint,
 * either its own or the primary's, and the operations after it. It must not be sent every operation since the start.
 */
export default scenario(
  "a checkpoint is sent instead of the log",
  {
    plan: "restart a backup after many large operations and checkpoints, and count the bytes of its recovery.",
    points: 6,
    goals: ["compaction", "recovery"],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (let i = 0; i < BURSTS; i++) await burst(context, 2 * SNAPSHOT_EVERY, OPERATION_BYTES);
    await cluster.sleep(10);
    const [, victim] = await pickFollower(context);
    cluster.crash(victim);
    const before = cluster.bytes;
    await cluster.restart(victim);
    await demands.agree("set a");
    const why =
      "the log is truncated at each checkpoint, and a replica that needs older operations gets the checkpoint";
    const limit = OPERATIONS_SENT_MAX * OPERATION_BYTES;
    demands.atMost(limit, cluster.bytes - before, { text: "bytes for a recovery", unit: "bytes" }, why);
    await twoSnapshots(context);
  },
);
