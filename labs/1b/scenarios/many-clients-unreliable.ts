import { scenario, unreliable } from "raftlab/kit";
import { rivalWritesFirst } from "../../shared/goals/versioned-puts";
import { takeTurns } from "../../shared/lock/steps";

/** Each of ten clients must get the lock twice. Corresponds to MIT's TestManyClientsUnreliable. */
export default scenario(
  "ten clients on an unreliable network",
  {
    plan: "let ten clients take the lock twice each while the network loses messages.",
    points: 12,
    goals: ["service", rivalWritesFirst("acquire", "request")],
    servers: 1,
    network: unreliable,
    classic: true,
    faults: ["lose", "delay"],
  },
  async (context) => {
    await takeTurns(context, 10, 2);
  },
);
