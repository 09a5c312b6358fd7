import { scenario } from "raftlab/kit";
import { Deployment, keyIn, withGroups } from "../../shared/sharded/index";

/**
 * One group owns all shards. Get and put must work as specified, even after its leader crashes. Corresponds to MIT's
 * TestStaticOneShardGroup5A.
 */
export default scenario(
  "one group",
  {
    plan: "send one group gets and puts with right and wrong versions, and then crash its leader.",
    points: 2,
    goals: ["service", "failover"],
    classic: true,
    ...withGroups(1),
    faults: ["crash"],
  },
  async (context) => {
    const store = await Deployment.start(context);
    const key = keyIn(0);
    await store.read("missing");
    await store.ask(store.clerk, "put", "missing", "w0", 1);
    await store.write(key);
    for (const version of [0, 1, 1_000]) await store.ask(store.clerk, "put", key, `x${version}`, version);
    context.cluster.crash(await store.leader("G1"));
    await store.write(key);
    await store.readAll();
  },
);
