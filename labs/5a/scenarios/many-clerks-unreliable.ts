import { scenario, unreliable } from "raftlab/kit";
import { clerkMeetsMove, clerksDuringMoves, withGroups } from "../../shared/sharded/index";

/**
 * Five clerks race on three keys whose shards keep moving. Corresponds to MIT's TestManyConcurrentClerkUnreliable5A.
 */
export default scenario(
  "many clerks during moves, unreliable",
  {
    plan: "let five clerks race for keys whose shards keep moving, while the network loses messages.",
    points: 4,
    goals: ["service", clerkMeetsMove],
    classic: true,
    ...withGroups(3),
    network: unreliable,
    faults: ["lose", "delay"],
  },
  (context) => clerksDuringMoves(context, 5, 3),
);
