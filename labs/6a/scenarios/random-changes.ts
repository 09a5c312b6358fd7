import { scenario, SWARM_CRASHES, SWARM_FAULTS } from "raftlab/kit";
import { changeIsLost, randomChanges, walkAndChange } from "../../shared/members/random-changes";

/** Offers random changes to every leader, under all kinds of faults. */
export default scenario(
  "random changes, faults and crashes",
  {
    plan: "change the voters during random faults and crashes, and commit more after healing.",
    points: 6,
    goals: ["agreement", changeIsLost],
    servers: 5,
    // Walks follow each seed, so a few seeds are enough.
    quick: 1,
    grade: 4,
    aroundWalk: walkAndChange,
    faults: [...SWARM_FAULTS, ...SWARM_CRASHES],
  },
  randomChanges,
);
