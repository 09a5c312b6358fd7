import { scenario } from "raftlab/kit";
import { Deployment, keyIn, outage, withGroups } from "../../shared/sharded/index";

/**
 * All servers restart, and must use their logs to recover which shards they own. A clerk that has only the first
 * configuration must still find every key. Corresponds to MIT's TestShutdown5A.
 */
export default scenario(
  "all groups restart",
  {
    plan: "spread the shards over three groups, restart them all, and read with a clerk that has missed the changes.",
    points: 3,
    goals: ["service", "recovery"],
    classic: true,
    ...withGroups(3),
    faults: ["crash", "restart"],
  },
  async (context) => {
    const store = await Deployment.start(context);
    const unaware = await store.warmClerk(keyIn(0));
    await store.change(store.among("G1", "G2"));
    await store.change(store.among("G1", "G2", "G3"));
    await outage(store, "G3");
    await store.restart(...store.names);
    await store.readAll(unaware);
    // Lab 5A's README forbids snapshots when the state size is unlimited. Programs with their own message formats
    // come from other courses, which have no such rule.
    if (!context.cluster.hasOwnMessages) context.demands.noSnapshot();
  },
);
