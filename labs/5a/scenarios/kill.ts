import { KILL_GRACE_MS, scenario } from "raftlab/kit";
import { Deployment, withGroups } from "../../shared/sharded/index";

/** A group leaves, and its servers are killed. They must stop. */
export default scenario(
  "a killed group is silent",
  {
    plan: "let a group leave, call kill() on its servers, and watch for any further activity.",
    points: 2,
    goals: ["service"],
    ...withGroups(2),
    faults: ["kill"],
  },
  async (context) => {
    const { cluster } = context;
    const store = await Deployment.start(context, [0]);
    await store.change(store.among("G2"));
    await store.readAll();
    cluster.kill(...store.servers("G1"));
    await cluster.sleep(KILL_GRACE_MS + 600);
  },
);
