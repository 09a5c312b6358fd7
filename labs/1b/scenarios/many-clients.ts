import { reliable, scenario } from "raftlab/kit";
import { takeTurns } from "../../shared/lock/stories";

/** Each of ten clients must get the lock twice. Corresponds to MIT's TestManyClientsReliable. */
export default scenario(
  "ten clients take turns",
  { points: 10, goals: ["service"], servers: 1, network: reliable, classic: true },
  async (stage) => {
    await takeTurns(stage, 10, 2);
  },
);
