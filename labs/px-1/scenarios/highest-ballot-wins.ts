import { committed, reliable, scenario } from "raftlab/kit";

/** How long a command may take to be decided and applied by its leader, ms: two heartbeats of a slow program. */
const DECIDED_WITHIN_MS = 2_000;

/**
 * Two servers have a command for a slot from an old leader, and one has another from a later leader, which was decided. The
 * next leader hears of both, and must keep the one with the highest ballot: not the own one, not the more frequent one and
 * not the last to arrive (Paxos Made Simple §2.2, P2c).
 */
export default scenario(
  "the command with the highest ballot wins",
  { points: 6, shows: ["succession"], servers: 5, network: reliable, promises: ["partition", "disconnect"] },
  async ({ cluster, demands }) => {
    await demands.agree("before");
    const old = await demands.leader();
    const [mate, ...others] = cluster.dice.shuffle(cluster.except(old));
    cluster.partition([old, mate], others);
    await demands.tryAt(old, cluster.command("of the old leader"));
    await cluster.sleep(cluster.dice.int(5, 300));

    cluster.disconnect(old, mate);
    const leader = await demands.leader();
    const taken = await demands.tryAt(leader, cluster.command("of the new leader"));
    await committed(cluster, leader, taken, DECIDED_WITHIN_MS);

    // The leader that knows of the decision goes, and one of its acceptors: a single one is left beside the old two.
    const [witness, ...gone] = cluster.dice.shuffle(others.filter((id) => id !== leader));
    cluster.heal();
    cluster.partition([old, mate, witness], [leader, ...gone]);
    await demands.agree("by those who are left");
    cluster.heal();
    await demands.agree("by all");
  },
);
