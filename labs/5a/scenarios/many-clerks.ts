import { scenario } from "raftlab/kit";
import { clerkMeetsMove, clerksDuringMoves, putsRace, withGroups } from "../../shared/sharded/index";

/** Five clerks race on three keys whose shards keep moving. Corresponds to MIT's TestManyConcurrentClerkReliable5A. */
export default scenario(
  "many clerks during moves",
  {
    plan: "let five clerks race for keys whose shards keep moving.",
    points: 3,
    goals: ["service", clerkMeetsMove, putsRace],
    classic: true,
    ...withGroups(3),
  },
  (context) => clerksDuringMoves(context, 5, 5),
);
