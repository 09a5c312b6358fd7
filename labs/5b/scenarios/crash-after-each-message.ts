import { scenario } from "raftlab/kit";
import {
  controllerCrashesAtEachStep,
  crashAfterMessage,
  keyIn,
  MESSAGES_MAX,
  startWithShards,
  withGroups,
} from "../../shared/sharded/index";

/**
 * The first controller crashes after its first message, the next one after its second message, and so on through a
 * whole change. In each change, one group joins and another leaves.
 */
export default scenario(
  "the controller crashes after each message",
  {
    plan: "crash a controller after each message of a change in turn, and start a new controller each time.",
    points: 24,
    goals: ["service", controllerCrashesAtEachStep],
    ...withGroups(3),
    faults: ["crash within"],
  },
  async (context) => {
    const [store, shards] = await startWithShards(context, 2);
    await store.change(store.moving({ [shards[0]]: "G2", [shards[1]]: "G2" }));
    for (let count = 1; count <= MESSAGES_MAX; count++) {
      const { controller } = store;
      const change = () => store.begin(controller, "changeConfigTo", store.replacing(store.config.shards[shards[0]]));
      if (!(await crashAfterMessage(store, controller, count, change))) break;
      await store.newController();
      await store.write(keyIn(shards[count % 2]));
    }
    await store.readAll();
  },
);
