import { scenario, SWARM_CRASHES, SWARM_FAULTS } from "raftlab/kit";
import { SNAPSHOT_EVERY, twoSnapshots } from "../../shared/compaction";
import { swarmThenAgreement } from "../../shared/swarm-then-agreement";

/**
 * Injects random faults and crashes while commands are submitted, with a snapshot every ten entries. Then a majority is
 * healed and must reach agreement. Finally, the whole cluster must agree.
 */
export default scenario(
  "random faults, crashes and snapshots",
  {
    plan: "submit commands and take snapshots during random faults and crashes, and commit more after healing.",
    points: 5,
    goals: ["compaction"],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: [...SWARM_FAULTS, ...SWARM_CRASHES, "snapshot"],
  },
  async (context) => {
    await swarmThenAgreement(context, { crashes: true });
    await twoSnapshots(context);
  },
);
