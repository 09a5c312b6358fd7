import { scenario } from "raftlab/kit";
import { Deployment, keyIn, outage, SOME_SHARDS, withGroups } from "../../shared/sharded/index";

/**
 * G1 leaves and is shut down while a clerk still believes that G1 owns a shard. G1 then restarts from its old disk and
 * joins again. Corresponds to MIT's TestJoinLeaveBasic5A.
 */
export default scenario(
  "a group leaves and comes back",
  {
    plan: "let a group leave, shut down and join again, and read with a clerk that has missed the changes.",
    points: 4,
    goals: ["service"],
    classic: true,
    ...withGroups(2),
    faults: ["crash", "restart"],
  },
  async (context) => {
    const store = await Deployment.start(context, SOME_SHARDS);
    const unaware = await store.warmClerk(keyIn(SOME_SHARDS[0]));
    await store.change(store.among("G1", "G2"));
    await store.change(store.among("G2"));
    store.switchOff("G1");
    await store.readAll(unaware);
    for (const key of store.keys) await store.write(key);
    await store.switchOn("G1");
    await store.change(store.among("G2", "G1"));
    await outage(store, "G2");
    await store.readAll(unaware);
  },
);
