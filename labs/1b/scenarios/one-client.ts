import { scenario } from "raftlab/kit";
import { takeTurns } from "../../shared/lock/steps";

/** One client acquires and releases the lock many times. Corresponds to MIT's TestOneClientReliable. */
export default scenario(
  "one client acquires the lock repeatedly",
  {
    plan: "let one client acquire and release the lock ten times.",
    points: 6,
    goals: ["service"],
    servers: 1,
    classic: true,
  },
  async (context) => {
    await takeTurns(context, 1, 10);
  },
);
