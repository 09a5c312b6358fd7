import { reliable, scenario } from "raftlab/kit";
import { keyIn } from "../../shared/sharded/config";
import { withGroups } from "../../shared/sharded/deployment";
import { pausedAtEachMessage } from "../../shared/sharded/stories";

/** Holds a controller's messages until a rival has finished the same change and a clerk has written. */
export default scenario(
  "a controller stalls at each message while a rival finishes its change",
  { points: 14, goals: ["service"], ...withGroups(2), network: reliable, promises: ["hold"] },
  (stage) => pausedAtEachMessage(stage, (store, shard) => store.write(keyIn(shard))),
);
