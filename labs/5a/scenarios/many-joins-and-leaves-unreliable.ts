import { scenario, unreliable } from "raftlab/kit";
import { stepReplyIsLost } from "../../shared/goals/shard-moves";
import { withGroups } from "../../shared/sharded/deployment";
import { joinsAndLeaves, SOME_SHARDS } from "../../shared/sharded/stories";

/**
 * Groups join and leave while the network loses requests and replies. Corresponds to MIT's
 * TestManyJoinLeaveUnreliable5A.
 */
export default scenario(
  "joins and leaves, unreliable",
  {
    summary: "The test set out to let groups join and leave while the network lost messages.",
    points: 3,
    goals: ["service", stepReplyIsLost],
    classic: true,
    ...withGroups(3),
    network: unreliable,
    faults: ["lose", "crash", "delay", "restart"],
  },
  (stage) => joinsAndLeaves(stage, SOME_SHARDS),
);
