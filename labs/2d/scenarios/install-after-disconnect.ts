import { scenario } from "raftlab/kit";
import { catchingUp } from "../../shared/catching-up";
import { SNAPSHOT_EVERY } from "../../shared/compaction";

/** A server that was disconnected needs entries that the leader has discarded, so it gets the snapshot (Raft §7). */
export default scenario(
  "a snapshot for a server that was cut off",
  {
    plan: "cut off a server while the others take snapshots, and then let it catch up.",
    points: 4,
    goals: ["compaction"],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    classic: true,
    faults: ["disconnect", "snapshot"],
  },
  (context) => catchingUp(context, "disconnect"),
);
