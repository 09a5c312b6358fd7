import { scenario } from "raftlab/kit";
import { catchingUp } from "../../shared/catching-up";
import { SNAPSHOT_EVERY } from "../../shared/compaction";

/** A server that was down comes back with an old snapshot and gets a newer one (Raft §7). */
export default scenario(
  "a snapshot for a server that was down",
  {
    plan: "keep a server down while the others take snapshots, and then let it catch up.",
    points: 4,
    goals: ["compaction"],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    classic: true,
    faults: ["crash", "restart", "snapshot"],
  },
  (context) => catchingUp(context, "crash"),
);
