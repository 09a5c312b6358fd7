import { scenario, unreliable } from "raftlab/kit";
import { catchingUp } from "../../shared/catching-up";
import { SNAPSHOT_EVERY } from "../../shared/compaction";

/** Like `install-after-crash`, but the network loses and delays messages (Raft §7). */
export default scenario(
  "snapshots and crashes on an unreliable network",
  {
    plan: "keep a server down while the others take snapshots, and let it catch up over a lossy network.",
    points: 4,
    goals: ["compaction"],
    servers: 5,
    network: unreliable,
    snapshotEvery: SNAPSHOT_EVERY,
    classic: true,
    faults: ["lose", "delay", "crash", "restart", "snapshot"],
  },
  (context) => catchingUp(context, "crash"),
);
