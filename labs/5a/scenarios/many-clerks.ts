import { reliable, scenario } from "raftlab/kit";
import { clerkMeetsMove } from "../../shared/goals/shard-moves";
import { putsRace } from "../../shared/goals/versioned-puts";
import { withGroups } from "../../shared/sharded/deployment";
import { clerksDuringMoves } from "../../shared/sharded/stories";

/** Five clerks race on three keys whose shards keep moving. Corresponds to MIT's TestManyConcurrentClerkReliable5A. */
export default scenario(
  "many clerks during moves",
  {
    summary: "The test set out to let five clerks race for keys whose shards kept moving.",
    points: 3,
    goals: ["service", clerkMeetsMove, putsRace],
    classic: true,
    ...withGroups(3),
    network: reliable,
  },
  (stage) => clerksDuringMoves(stage, 5, 5),
);
