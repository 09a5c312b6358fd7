import { scenario } from "raftlab/kit";
import { Deployment, withGroups } from "../../shared/sharded/index";

/**
 * One controller publishes the first configuration while no group is running, and another controller reads it.
 * Corresponds to MIT's TestInitQuery5A.
 */
export default scenario(
  "the first configuration",
  {
    plan: "publish the first configuration while its group is down, query it, and then use the group.",
    points: 2,
    goals: ["service"],
    classic: true,
    ...withGroups(1),
    faults: ["crash", "restart"],
  },
  async (context) => {
    const store = await Deployment.start(context, [], (starting) => starting.switchOff("G1"));
    await store.ask(await context.clients.other("controller"), "query");
    await store.switchOn("G1");
    await store.write("k");
    await store.readAll();
    // A get needs no log entry, so the followers may not learn of the put's commit until the next heartbeat. Wait for
    // it.
    await context.cluster.sleep(1_000);
  },
);
