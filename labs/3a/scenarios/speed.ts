/** Operations one after the other come back quickly. */
import { reliable, scenario } from "raftlab/kit";
import { oneAfterTheOther } from "../../shared/operation-speed";

/**
 * One client appends as fast as it is answered.
 */
export default scenario(
  "operations are fast",
  {
    points: 2,
    shows: ["failover"],
    servers: 3,
    network: reliable,
    classic: true,
    quick: 1,
    promises: ["disconnect"],
    measuresSpeed: true,
  },
  async (stage) => {
    await oneAfterTheOther(stage, 150);
  },
);
