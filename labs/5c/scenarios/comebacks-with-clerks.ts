import { scenario } from "raftlab/kit";
import { controllerComesBack, interruptedChanges, withGroups } from "../../shared/sharded/index";

/**
 * A controller is disconnected during a change, and returns after its successor has finished that change and made
 * another. Corresponds to MIT's TestPartitionRecoveryReliableClerks5C.
 */
export default scenario(
  "controllers come back while clerks work",
  {
    plan: "replace a controller during a change and bring it back later, while three clerks work.",
    points: 6,
    goals: ["service", controllerComesBack],
    classic: true,
    ...withGroups(2),
    faults: ["disconnect", "restart", "crash"],
  },
  (context) => interruptedChanges(context, { rounds: 3, clerks: 3, comesBack: true }),
);
