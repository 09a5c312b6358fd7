import { reliable, scenario } from "raftlab/kit";
import { SNAPSHOT_EVERY } from "../../shared/compaction";
import { lateSnapshot, snapshotBehindEntries } from "../../shared/late-snapshot";

/**
 * A snapshot arrives after the entries that follow it, which its receiver has acknowledged: it keeps them, or an entry
 * that is committed on a bare majority is lost (Raft §7: retain the entries that follow). The schedule is steered.
 */
export default scenario(
  "entries after a late snapshot are kept",
  {
    points: 5,
    shows: ["compaction"],
    servers: 3,
    network: reliable,
    snapshotEvery: SNAPSHOT_EVERY,
    promises: ["disconnect", "cut", "hold", "pause", "snapshot"],
  },
  async (stage) => {
    await snapshotBehindEntries(stage);
    await lateSnapshot(stage, "stored");
  },
);
