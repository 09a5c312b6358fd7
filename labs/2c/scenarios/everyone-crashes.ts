import { reliable, scenario } from "raftlab/kit";

/**
 * All servers repeatedly crash at once, with commands in flight. Committed entries must stay committed (Raft §5.4.3).
 */
export default scenario(
  "all servers crash at once, repeatedly",
  {
    summary: "The test set out to crash and restart the servers in six rounds, with commands in flight.",
    points: 5,
    goals: ["recovery"],
    servers: 3,
    network: reliable,
    faults: ["crash", "restart"],
  },
  async ({ cluster, demands }) => {
    for (let round = 0; round < 6; round++) {
      const command = cluster.command("set a");
      const index = await demands.agree("set a", { command });
      const leader = await demands.leader();
      for (let i = cluster.dice.int(0, 3); i > 0; i--) await demands.tryAt(leader, cluster.command("set b"));
      await cluster.sleep(cluster.dice.int(0, 6));
      for (const id of cluster.servers) cluster.crash(id);
      for (const id of cluster.dice.shuffle(cluster.servers)) {
        await cluster.sleep(cluster.dice.int(0, 200));
        await cluster.restart(id);
      }
      await demands.agree("set c");
      demands.holds(index, command);
    }
  },
);
