import { scenario, unreliable } from "raftlab/kit";
import { proposalsRace, rivals, withGroups } from "../../shared/sharded/index";

/**
 * Three controllers propose different changes at once, while clerks write and messages are lost. Corresponds to MIT's
 * TestAcquireLockConcurrentUnreliable5C.
 */
export default scenario(
  "rival controllers, unreliable",
  {
    plan: "let three controllers propose different changes at once while clerks write over a lossy network.",
    points: 10,
    goals: ["service", proposalsRace],
    classic: true,
    ...withGroups(3),
    network: unreliable,
    faults: ["lose", "delay"],
  },
  (context) => rivals(context, 3, 3),
);
