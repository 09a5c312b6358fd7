import { everyoneRestarts, scenario, SWARM_CRASHES, SWARM_FAULTS } from "raftlab/kit";
import { swarmThenAgreement } from "../../shared/swarm-then-agreement";

/**
 * Injects random faults and crashes while commands are submitted. Each run picks the fault types. Then a majority is
 * healed and must reach agreement. Finally, the whole cluster must agree.
 */
export default scenario(
  "random faults and crashes, then agreement",
  {
    plan: "submit commands during random faults and crashes, and then commit more after healing.",
    points: 8,
    goals: ["recovery"],
    servers: 5,
    faults: [...SWARM_FAULTS, ...SWARM_CRASHES],
  },
  async (context) => {
    await swarmThenAgreement(context, { crashes: true });
    await everyoneRestarts(context);
  },
);
