import { scenario } from "raftlab/kit";
import { controllerComesBack, interruptedChanges, withGroups } from "../../shared/sharded/index";

/**
 * A controller is disconnected during a change, and returns after its successor has finished that change and made
 * another. Corresponds to MIT's TestPartitionRecoveryReliableNoClerk5C.
 */
export default scenario(
  "controllers come back",
  {
    plan: "replace a controller during a change, and bring it back after its successor has made another.",
    points: 6,
    goals: ["service", controllerComesBack],
    classic: true,
    ...withGroups(2),
    faults: ["disconnect", "restart", "crash"],
  },
  (context) => interruptedChanges(context, { rounds: 3, clerks: 0, comesBack: true }),
);
