import { reliable, scenario, SWARM_FAULTS } from "raftlab/kit";
import { swarmThenAgreement } from "../../shared/swarm-then-agreement";

/**
 * A random schedule with commands all the while: each run draws which kinds of fault it has, and how often; then a
 * majority is healed and must agree, and then everybody.
 */
export default scenario(
  "random faults, then agreement",
  { points: 5, shows: ["succession"], servers: 5, network: reliable, promises: [...SWARM_FAULTS] },
  (stage) => swarmThenAgreement(stage, { crashes: false }),
);
