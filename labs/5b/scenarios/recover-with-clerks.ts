import { scenario, unreliable } from "raftlab/kit";
import { changeIsRecovered, interruptedChanges, withGroups } from "../../shared/sharded/index";

/** New controllers finish changes while clerks write to the shards that move. */
export default scenario(
  "recovery while clerks work, unreliable",
  {
    plan: "replace controllers in the middle of their changes while two clerks work over a lossy network.",
    points: 12,
    goals: ["service", changeIsRecovered],
    ...withGroups(2),
    network: unreliable,
    faults: ["lose", "disconnect", "restart", "delay", "crash"],
  },
  (context) => interruptedChanges(context, { rounds: 2, clerks: 2, comesBack: false }),
);
