import { elect, reliable, scenario } from "raftlab/kit";

/**
 * A leader appends entries that no other server has. A new leader replaces them with fewer entries, and then commits more while
 * the old leader is disconnected. When the old leader asks for votes, it must describe its current log, not the longer one that
 * it once had (Raft §5.3, §5.4.1).
 */
export default scenario(
  "a server with a truncated log asks for votes",
  {
    points: 2,
    shows: ["succession"],
    servers: 3,
    network: reliable,
    quick: 2,
    promises: ["disconnect", "pause"],
  },
  async ({ cluster, demands }) => {
    await demands.agree("before");
    const old = await demands.leader();
    cluster.disconnect(old);
    for (let i = cluster.dice.int(6, 12); i > 0; i--) await demands.tryAt(old, cluster.command("cut later"));
    await demands.agree("in their place");
    cluster.reconnect(old);
    await demands.agree("by all");

    cluster.disconnect(old);
    const command = cluster.command("without it");
    const index = await demands.agree("without it", { command });
    const leader = await demands.leader();
    cluster.disconnect(leader);
    cluster.reconnect(old);
    await elect(cluster, old);
    await demands.agree("with it");
    demands.holds(index, command);
    cluster.heal();
    await demands.agree("healed");
  },
);
