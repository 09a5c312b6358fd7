import { scenario } from "raftlab/kit";
import { drawRoles, healAndAgree, submitMany } from "../../shared/cluster-steps";

/**
 * A leader must repair followers that hold 50 conflicting entries from another term. This happens twice (Raft §5.3,
 * last paragraphs).
 */
export default scenario(
  "leader backs up over incorrect follower logs",
  {
    plan: "give 50 commands each to leaders with and without a majority, and then bring all servers together.",
    points: 4,
    goals: ["succession"],
    servers: 5,
    classic: true,
    faults: ["disconnect", "partition"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");

    const [first, mate, ...others] = await drawRoles(context);
    cluster.partition([first, mate], others);
    await submitMany(context, first, "set b", 50);
    await cluster.sleep(500);

    cluster.disconnect(first, mate);
    const second = await demands.leader();
    await submitMany(context, second, "set c", 50);
    await demands.agree("set c");

    const other = others.find((server) => server !== second)!;
    const third = others.find((server) => server !== second && server !== other)!;
    const lead = await demands.leader();
    const left = lead === third ? other : third;
    cluster.disconnect(left);
    await submitMany(context, lead, "set d", 50);
    await cluster.sleep(500);

    cluster.heal();
    cluster.disconnect(...cluster.servers);
    cluster.reconnect(first, mate, left);
    const fourth = await demands.leader();
    await submitMany(context, fourth, "set e", 50);
    await demands.agree("set e");

    await healAndAgree(context, "set f");
  },
);
