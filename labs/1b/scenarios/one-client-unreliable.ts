import { scenario, unreliable } from "raftlab/kit";
import { takeTurns } from "../../shared/lock/stories";

/** One client acquires and releases the lock many times. Corresponds to MIT's TestOneClientUnreliable. */
export default scenario(
  "one client on an unreliable network",
  {
    points: 8,
    shows: ["service"],
    servers: 1,
    network: unreliable,
    classic: true,
    quick: 3,
    grade: 12,
    promises: ["lose", "delay"],
  },
  async (stage) => {
    await takeTurns(stage, 1, 20);
  },
);
