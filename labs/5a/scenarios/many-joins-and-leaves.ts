import { reliable, scenario } from "raftlab/kit";
import { withGroups } from "../../shared/sharded/deployment";
import { joinsAndLeaves } from "../../shared/sharded/stories";

/**
 * Eight groups join one by one, one has an outage, and then they all leave. Corresponds to MIT's
 * TestManyJoinLeaveReliable5A.
 */
export default scenario(
  "eight groups join and leave",
  {
    summary:
      "The test set out to let eight groups join one by one, take one down for a while, and let them leave again.",
    points: 3,
    goals: ["service"],
    classic: true,
    ...withGroups(9),
    network: reliable,
    faults: ["crash", "restart"],
  },
  (stage) => joinsAndLeaves(stage),
);
