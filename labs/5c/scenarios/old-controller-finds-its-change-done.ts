import { scenario } from "raftlab/kit";
import { controllerComesBack, Deployment, overtakenJoin, SOME_SHARDS, withGroups } from "../../shared/sharded/index";

/**
 * A new controller finishes a join, and a clerk writes. Then the old controller is reconnected, and its call must
 * return.
 */
export default scenario(
  "the old controller finds its change already done",
  {
    plan: "cut off a controller during a join, and reconnect it after a new controller has finished that join.",
    points: 8,
    goals: ["service", controllerComesBack],
    ...withGroups(2),
    faults: ["disconnect", "restart", "crash"],
  },
  async (context) => {
    const store = await Deployment.start(context, SOME_SHARDS);
    const old = await overtakenJoin(store);
    context.cluster.reconnect(old.id);
    await store.awaitAnswers(old);
    await store.readAll();
  },
);
