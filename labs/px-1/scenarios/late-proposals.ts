import { reliable, scenario } from "raftlab/kit";

/**
 * A leader's proposals are in flight when another leader takes over and decides the same slots. When they arrive, every acceptor
 * has promised a higher ballot, and must reject them (Paxos Made Simple §2.2, P1a).
 */
export default scenario(
  "late proposals from a former leader",
  { points: 4, goals: ["succession"], servers: 3, network: reliable, promises: ["hold", "disconnect"] },
  async ({ cluster, demands }) => {
    await demands.agree("set a");
    const former = await demands.leader();
    const proposals = cluster.hold({ from: former, part: "request" });
    for (let i = 0; i < 3; i++) await demands.tryAt(former, cluster.command("set b"));
    await cluster.sleep(cluster.dice.int(0, 200));
    proposals.close();
    cluster.disconnect(former);
    await demands.agree("set c");
    const leader = await demands.leader();
    cluster.release(proposals, (caught) => cluster.dice.shuffle(caught));
    await cluster.sleep(cluster.dice.int(2, 50));

    cluster.disconnect(leader);
    cluster.reconnect(former);
    await demands.agree("set d");
    cluster.heal();
    await demands.agree("set e");
  },
);
