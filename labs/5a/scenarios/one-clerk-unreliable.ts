import { scenario, unreliable } from "raftlab/kit";
import { clerkMeetsMove, clerksDuringMoves, withGroups } from "../../shared/sharded/index";

/** One clerk works on three keys whose shards keep moving. Corresponds to MIT's TestOneConcurrentClerkUnreliable5A. */
export default scenario(
  "one clerk during moves, unreliable",
  {
    plan: "let one clerk use keys whose shards keep moving, while the network loses messages.",
    points: 3,
    goals: ["service", clerkMeetsMove],
    classic: true,
    ...withGroups(3),
    network: unreliable,
    faults: ["lose", "delay"],
  },
  (context) => clerksDuringMoves(context, 1, 3),
);
