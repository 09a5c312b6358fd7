import { scenario, unreliable } from "raftlab/kit";
import { replyIsLost } from "../../shared/goals/versioned-puts";
import { takeTurns } from "../../shared/lock/steps";

/** One client acquires and releases the lock many times. Corresponds to MIT's TestOneClientUnreliable. */
export default scenario(
  "one client on an unreliable network",
  {
    plan: "let one client acquire and release the lock 40 times while the network loses messages.",
    points: 8,
    goals: ["service", replyIsLost("acquire"), replyIsLost("release")],
    servers: 1,
    network: unreliable,
    classic: true,
    faults: ["lose", "delay"],
  },
  async (context) => {
    await takeTurns(context, 1, 40);
  },
);
