import { scenario } from "raftlab/kit";
import { clerkMeetsMove, clerksDuringMoves, withGroups } from "../../shared/sharded/index";

/** One clerk works on three keys whose shards keep moving. Corresponds to MIT's TestOneConcurrentClerkReliable5A. */
export default scenario(
  "one clerk during moves",
  {
    plan: "let one clerk use keys whose shards keep moving.",
    points: 2,
    goals: ["service", clerkMeetsMove],
    classic: true,
    ...withGroups(3),
  },
  (context) => clerksDuringMoves(context, 1, 5),
);
