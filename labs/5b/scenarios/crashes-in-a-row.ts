import { scenario } from "raftlab/kit";
import {
  abandonChange,
  crashAfterMessage,
  MESSAGES_MAX,
  recoveryCrashes,
  recoveryWaitsAtEachStep,
  startWithShards,
  waitsForGroup,
  withGroups,
} from "../../shared/sharded/index";

/**
 * Each controller that tries to finish the change crashes a little later than the previous one. Then the groups restart
 * from snapshots. Finally, a new controller has to wait a long time for a group at each step.
 */
export default scenario(
  "the new controller crashes, too",
  {
    plan: "interrupt a change, and then crash one new controller after another as they try to finish it.",
    points: 16,
    goals: ["service", recoveryCrashes, waitsForGroup("initController")],
    ...withGroups(2),
    maxRaftState: 1_000,
    faults: ["crash within", "restart", "crash"],
  },
  async (context) => {
    const [store, shards] = await startWithShards(context, 2);
    for (const verb of ["freeze", "delete"] as const) {
      await abandonChange(store, store.shuffling(shards), verb);
      let isDown = true;
      for (let count = 2; isDown && count <= MESSAGES_MAX; count++) {
        const next = await context.clients.other("controller");
        isDown = await crashAfterMessage(store, next, count, () => store.begin(next, "initController"));
      }
      await store.newController();
      await store.restart(...store.names);
      for (const key of store.keys) await store.write(key);
    }
    await recoveryWaitsAtEachStep(store, shards[0]);
    await store.readAll();
  },
);
