import { scenario } from "raftlab/kit";
import { SNAPSHOT_EVERY } from "../../shared/compaction";
import { lateSnapshot, overtakenSnapshot } from "../../shared/late-snapshot";
import { snapshotOfAppliedEntries } from "../../shared/goals/snapshots-in-flight";

/**
 * A snapshot arrives when its receiver has just applied everything that it covers, and has acknowledged later entries.
 * The receiver needs nothing from the snapshot, and must not drop any entries (Raft §7: "retain log entries following
 * it").
 */
export default scenario(
  "a snapshot of entries that are already applied",
  {
    plan: "deliver a snapshot after its receiver has applied everything in it.",
    points: 4,
    goals: ["compaction", snapshotOfAppliedEntries],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "hold", "pause", "snapshot"],
  },
  async (context) => {
    await overtakenSnapshot(context);
    await lateSnapshot(context, "committed");
  },
);
