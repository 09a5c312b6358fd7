import { scenario, SWARM_CRASHES, SWARM_FAULTS } from "raftlab/kit";
import { SNAPSHOT_EVERY, twoSnapshots } from "../../shared/compaction";
import { changeIsLost, randomChanges, walkAndChange } from "../../shared/members/random-changes";

/** Offers random changes to every leader, under all kinds of faults, with a snapshot every ten entries. */
export default scenario(
  "random changes, crashes and snapshots",
  {
    plan: "change the voters and take snapshots during random faults and crashes, and commit more after healing.",
    points: 12,
    goals: ["compaction", changeIsLost],
    servers: 5,
    // Walks follow each seed, so a few seeds are enough.
    quick: 1,
    grade: 4,
    snapshotEvery: SNAPSHOT_EVERY,
    aroundWalk: walkAndChange,
    faults: [...SWARM_FAULTS, ...SWARM_CRASHES, "snapshot"],
  },
  async (context) => {
    await randomChanges(context);
    await twoSnapshots(context);
  },
);
