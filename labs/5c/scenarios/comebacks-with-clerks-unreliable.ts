import { scenario, unreliable } from "raftlab/kit";
import { controllerComesBack, interruptedChanges, withGroups } from "../../shared/sharded/index";

/**
 * A controller is disconnected during a change, and returns after its successor has finished that change and made
 * another. Corresponds to MIT's TestPartitionRecoveryUnreliableClerks5C.
 */
export default scenario(
  "controllers come back while clerks work, unreliable",
  {
    plan: "replace a controller during a change and bring it back later, while clerks work over a lossy network.",
    points: 6,
    goals: ["service", controllerComesBack],
    classic: true,
    ...withGroups(2),
    network: unreliable,
    faults: ["lose", "disconnect", "restart", "delay", "crash"],
  },
  (context) => interruptedChanges(context, { rounds: 2, clerks: 3, comesBack: true }),
);
