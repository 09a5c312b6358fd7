import { scenario, SWARM_FAULTS } from "raftlab/kit";
import { swarmThenAgreement } from "../../shared/swarm-then-agreement";

/**
 * Injects random faults while commands are submitted. Each run picks the fault types and their rates. Then a majority
 * is healed and must reach agreement. Finally, the whole cluster must agree.
 */
export default scenario(
  "random faults, then agreement",
  {
    plan: "submit commands during random faults, and then commit more with a majority and with all servers.",
    points: 5,
    goals: ["succession"],
    servers: 5,
    faults: [...SWARM_FAULTS],
  },
  (context) => swarmThenAgreement(context, { crashes: false }),
);
