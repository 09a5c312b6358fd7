import { committed, reliable, scenario } from "raftlab/kit";

/** Time to decide a command on healthy links. It is well below an acceptor's election timeout. */
const DECIDED_WITHIN_MS = 50;

/**
 * An acceptor promises a new leader's ballot, crashes, and restarts. Then it gets a delayed proposal from the former leader. It
 * must keep its promise, because the new leader is about to decide the same slot (Paxos Made Simple §2.5).
 */
export default scenario(
  "a promise survives a crash",
  {
    points: 4,
    goals: ["recovery", "succession"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "hold", "crash", "restart"],
  },
  async ({ cluster, demands }) => {
    await demands.agree("set a");
    const former = await demands.leader();
    const late = cluster.hold({ from: former, part: "request" });
    const proposed = await demands.tryAt(former, cluster.command("set b"));
    await cluster.sleep(cluster.dice.int(2, 100));
    late.close();
    cluster.disconnect(former);

    // At the instant the new leader is elected, its acceptor has promised that ballot but hasn't accepted any proposal with it.
    const leader = await demands.leader();
    const [acceptor] = cluster.except(former, leader);
    cluster.disconnect(leader);
    cluster.crash(acceptor);
    await cluster.restart(acceptor);

    cluster.reconnect(former);
    cluster.release(late);
    await committed(cluster, former, proposed, DECIDED_WITHIN_MS);
    cluster.disconnect(former);
    cluster.reconnect(leader);
    await demands.tryAt(leader, cluster.command("set c"));
    await demands.agree("set d");
    cluster.heal();
    await demands.agree("set e");
  },
);
