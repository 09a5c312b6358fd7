import { LEADER_WITHIN_MS, scenario, type NodeId } from "raftlab/kit";
import { drawRoles, healAndAgree, submit } from "../../shared/cluster-steps";
import { figure8 } from "../../shared/goals/replication";

/**
 * An entry from an older term can be replaced even when a majority stores it, so a leader must not commit it by
 * counting replicas (Raft §5.4.2, Figure 8). The test controls the partitions, so every run reaches this situation.
 */
export default scenario(
  "figure 8: an older term's entry",
  {
    plan: "give two leaders different commands for one index, and then let each side lead again, as in Figure 8.",
    points: 4,
    goals: ["succession", figure8],
    servers: 5,
    faults: ["disconnect", "partition"],
  },
  async (context) => {
    const { cluster, demands } = context;
    // With several committed entries, a leader that lacks them can't reach a free index by chance.
    for (let i = 0; i < 3; i++) await demands.agree("set a");
    // (a) An entry from the first leader reaches one other server.
    const [first, mate, ...others] = await drawRoles(context);
    cluster.partition([first, mate], others);
    await submit(context, first, "set b");
    await cluster.sleep(500);

    // (b) Another leader accepts an entry that reaches no other server.
    cluster.disconnect(first, mate);
    const rival = await demands.leader();
    const rest = others.filter((server) => server !== rival);
    cluster.partition([first, mate], [rival], rest);
    await submit(context, rival, "set c");

    // (c) One of the first two servers becomes leader, and copies the old entry to a majority. It gets no new command.
    cluster.heal();
    cluster.disconnect(rival);
    const leadsAnew = (id: NodeId): boolean =>
      cluster.server(id).isLeader && cluster.server(id).term > cluster.server(rival).term;
    await cluster.reach(
      "a server becomes leader in a later term than the rival",
      () => cluster.servers.some(leadsAnew),
      LEADER_WITHIN_MS,
    );
    const again = await demands.leader();
    await cluster.sleep(1_500);

    // (d) The rival has the newest entry, so it can win the election and replace the old entry.
    cluster.heal();
    cluster.disconnect(again, again === first ? mate : first);
    await demands.agree("set d");
    await healAndAgree(context, "set e");
  },
);
