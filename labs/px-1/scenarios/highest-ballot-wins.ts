import { committed, reliable, scenario } from "raftlab/kit";

/** Time for a leader to decide and apply a command: two heartbeats of a slow program. */
const DECIDED_WITHIN_MS = 2_000;

/**
 * For the same slot, two servers have a command from an old leader, and one has a decided command from a later leader. The next
 * leader learns of both, and must choose the command with the highest ballot. It must not prefer the command that it accepted
 * itself, the more frequent one, or the last to arrive (Paxos Made Simple §2.2, P2c).
 */
export default scenario(
  "the command with the highest ballot wins",
  { points: 6, goals: ["succession"], servers: 5, network: reliable, promises: ["partition", "disconnect"] },
  async ({ cluster, demands }) => {
    await demands.agree("set a");
    const old = await demands.leader();
    const [mate, ...others] = cluster.dice.shuffle(cluster.except(old));
    cluster.partition([old, mate], others);
    await demands.tryAt(old, cluster.command("set b"));
    await cluster.sleep(cluster.dice.int(5, 300));

    cluster.disconnect(old, mate);
    const leader = await demands.leader();
    const taken = await demands.tryAt(leader, cluster.command("set c"));
    await committed(cluster, leader, taken, DECIDED_WITHIN_MS);

    // Cut off the leader that knows the decision, and one of its two acceptors. The other acceptor then forms a majority with the
    // two servers that have the old command.
    const [witness, ...gone] = cluster.dice.shuffle(others.filter((id) => id !== leader));
    cluster.heal();
    cluster.partition([old, mate, witness], [leader, ...gone]);
    await demands.agree("set d");
    cluster.heal();
    await demands.agree("set e");
  },
);
