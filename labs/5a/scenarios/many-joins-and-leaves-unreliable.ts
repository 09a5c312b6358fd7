import { scenario, unreliable } from "raftlab/kit";
import { joinsAndLeaves, SOME_SHARDS, stepReplyIsLost, withGroups } from "../../shared/sharded/index";

/**
 * Groups join and leave while the network loses requests and replies. Corresponds to MIT's
 * TestManyJoinLeaveUnreliable5A.
 */
export default scenario(
  "joins and leaves, unreliable",
  {
    plan: "let groups join and leave while the network loses messages.",
    points: 3,
    goals: ["service", stepReplyIsLost],
    classic: true,
    ...withGroups(3),
    network: unreliable,
    faults: ["lose", "crash", "delay", "restart"],
  },
  (context) => joinsAndLeaves(context, SOME_SHARDS),
);
