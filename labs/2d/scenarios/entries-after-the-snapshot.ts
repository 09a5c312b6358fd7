import { scenario } from "raftlab/kit";
import { SNAPSHOT_EVERY } from "../../shared/compaction";
import { lateSnapshot, snapshotBehindEntries } from "../../shared/late-snapshot";
import { snapshotOfStoredEntries } from "../../shared/goals/snapshots-in-flight";

/**
 * A snapshot arrives after its receiver has acknowledged the entries that follow it. The receiver must keep those
 * entries, because they may have been committed by a bare majority that includes it (Raft §7: "retain log entries
 * following it").
 */
export default scenario(
  "entries after a late snapshot are kept",
  {
    plan: "deliver a snapshot after its receiver has acknowledged later entries.",
    points: 5,
    goals: ["compaction", snapshotOfStoredEntries],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "cut", "hold", "pause", "snapshot"],
  },
  async (context) => {
    await snapshotBehindEntries(context);
    await lateSnapshot(context, "stored");
  },
);
