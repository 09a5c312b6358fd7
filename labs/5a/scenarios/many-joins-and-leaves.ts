import { scenario } from "raftlab/kit";
import { joinsAndLeaves, withGroups } from "../../shared/sharded/index";

/**
 * Eight groups join one by one, one has an outage, and then they all leave. Corresponds to MIT's
 * TestManyJoinLeaveReliable5A.
 */
export default scenario(
  "eight groups join and leave",
  {
    plan: "let eight groups join one by one, take one down for a while, and let them leave again.",
    points: 3,
    goals: ["service"],
    classic: true,
    ...withGroups(9),
    faults: ["crash", "restart"],
  },
  joinsAndLeaves,
);
