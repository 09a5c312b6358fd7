import { reliable, scenario } from "raftlab/kit";
import { SNAPSHOT_EVERY } from "../../shared/compaction";
import { lateSnapshot, overtakenSnapshot } from "../../shared/late-snapshot";

/**
 * A snapshot arrives when its receiver has just applied all that it covers, and has acknowledged entries beyond: there
 * is nothing to take from it, and nothing to drop (Raft §7: retain the entries that follow). The schedule is steered.
 */
export default scenario(
  "a snapshot of entries that are already applied",
  {
    points: 4,
    shows: ["compaction"],
    servers: 3,
    network: reliable,
    snapshotEvery: SNAPSHOT_EVERY,
    promises: ["disconnect", "hold", "pause", "snapshot"],
  },
  async (stage) => {
    await overtakenSnapshot(stage);
    await lateSnapshot(stage, "committed");
  },
);
