import { elect, reliable, scenario } from "raftlab/kit";
import { formerLeaderAsks } from "../../shared/goals/replication";

/**
 * A leader appends entries that no other server has. A new leader replaces them with fewer entries, and then commits
 * more while the old leader is disconnected. When the old leader asks for votes, it must describe its current log, not
 * the longer one that it once had (Raft §5.3, §5.4.1).
 */
export default scenario(
  "a server with a truncated log asks for votes",
  {
    summary:
      "The test set out to have a former leader's entries replaced by fewer, leave it behind again, and let it run for leader.",
    points: 2,
    goals: ["succession", formerLeaderAsks],
    servers: 3,
    network: reliable,
    faults: ["disconnect", "pause"],
  },
  async ({ cluster, demands }) => {
    await demands.agree("set a");
    const old = await demands.leader();
    cluster.disconnect(old);
    for (let i = cluster.dice.int(6, 12); i > 0; i--) await demands.tryAt(old, cluster.command("set b"));
    await demands.agree("set c");
    cluster.reconnect(old);
    await demands.agree("set d");

    cluster.disconnect(old);
    const command = cluster.command("set e");
    const index = await demands.agree("set e", { command });
    const leader = await demands.leader();
    cluster.disconnect(leader);
    cluster.reconnect(old);
    await elect(cluster, old);
    await demands.agree("set f");
    demands.holds(index, command);
    cluster.heal();
    await demands.agree("set g");
  },
);
