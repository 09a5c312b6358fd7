import { scenario } from "raftlab/kit";
import { changeIsRecovered, interruptedChanges, withGroups } from "../../shared/sharded/index";

/**
 * A change gets stuck, and its controller is disconnected permanently. A new controller must finish it. Corresponds to
 * MIT's TestRecoverCtrler5B.
 */
export default scenario(
  "a new controller finishes a change",
  {
    plan: "cut off a controller for good in the middle of a change, and start a new one.",
    points: 14,
    goals: ["service", changeIsRecovered],
    classic: true,
    ...withGroups(2),
    faults: ["disconnect", "restart", "crash"],
  },
  (context) => interruptedChanges(context, { rounds: 3, clerks: 0, comesBack: false }),
);
