import { reliable, scenario } from "raftlab/kit";
import { withGroups } from "../../shared/sharded/deployment";
import { interruptedChanges } from "../../shared/sharded/stories";

/**
 * A disconnected controller comes back after another one has finished its change and made a new one. Corresponds to MIT's
 * TestPartitionRecoveryReliableClerks5C.
 */
export default scenario(
  "controllers come back while clerks work",
  {
    points: 6,
    shows: ["service"],
    classic: true,
    quick: 2,
    grade: 12,
    ...withGroups(2),
    network: reliable,
    promises: ["disconnect", "restart", "crash"],
  },
  (stage) => interruptedChanges(stage, { rounds: 3, clerks: 3, comesBack: true }),
);
