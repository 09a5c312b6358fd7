import { reliable, scenario } from "raftlab/kit";
import { overtakenAtSteps } from "../../shared/goals/shard-moves";
import { abandonChange } from "../../shared/sharded/absences";
import { ALL_SHARDS } from "../../shared/sharded/config";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { pausedAtEachMessage } from "../../shared/sharded/stories";

/**
 * Holds a controller's messages until a rival has finished the same change and a clerk has written. Then it delays
 * controllers that recover a change, while the rival also makes the next one.
 */
export default scenario(
  "a controller stalls at each message while a rival finishes its change",
  {
    summary: "The test set out to stall a controller at each message in turn, while a rival finished its change.",
    points: 14,
    goals: ["service", overtakenAtSteps("changeConfigTo"), overtakenAtSteps("initController")],
    ...withGroups(2),
    network: reliable,
    faults: ["hold", "crash"],
  },
  async (stage) => {
    const shard = stage.cluster.dice.pick(ALL_SHARDS);
    const store = await Deployment.start(stage, [shard]);
    await pausedAtEachMessage(store, shard, 0);
    await pausedAtEachMessage(store, shard, 1, () => abandonChange(store, store.shuffling([shard]), "freeze"));
  },
);
