import { scenario } from "raftlab/kit";
import { Deployment, outage, withGroups } from "../../shared/sharded/index";

/**
 * A second group takes over half of the shards. Each group must then serve its half while the other is down.
 * Corresponds to MIT's TestJoinBasic5A.
 */
export default scenario(
  "a group joins",
  {
    plan: "let a second group join, and then take each group down in turn.",
    points: 4,
    goals: ["service"],
    classic: true,
    ...withGroups(2),
    faults: ["crash", "restart"],
  },
  async (context) => {
    const store = await Deployment.start(context);
    const other = await context.clients.other("controller");
    await store.ask(other, "query");
    await store.change(store.among("G1", "G2"));
    await store.ask(other, "query");
    await outage(store, "G1");
    await outage(store, "G2");
    await store.readAll();
  },
);
