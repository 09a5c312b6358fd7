import { reliable, scenario } from "raftlab/kit";

/**
 * A follower has three entries from an old term where the leader has one. It must delete the conflicting entry and all that
 * follow (Raft §5.3). To expose any leftovers, it is then grouped with the old leader, which created them, and a third server.
 */
export default scenario(
  "entries after a conflicting entry are removed too",
  { points: 4, goals: ["succession"], servers: 5, network: reliable, promises: ["disconnect", "partition"] },
  async ({ cluster, demands }) => {
    // The very first entry of a log can conflict, too.
    const first = await demands.leader();
    cluster.disconnect(first);
    await demands.tryAt(first, cluster.command("set a"));
    await demands.agree("set b");
    cluster.reconnect(first);

    await demands.agree("set c");
    const old = await demands.leader();
    const [follower, ...others] = cluster.dice.shuffle(cluster.except(old));
    cluster.partition([old, follower], others);
    for (let i = 0; i < 3; i++) await demands.tryAt(old, cluster.command("set a"));
    await cluster.sleep(300);

    // The others elect a leader, which replaces the follower's three entries with one. `absent` gets neither version.
    cluster.disconnect(old, follower);
    const leader = await demands.leader();
    const [present, absent] = cluster.dice.shuffle(others.filter((server) => server !== leader));
    cluster.heal();
    cluster.partition([leader, present, follower], [old], [absent]);
    await demands.agree("set d");

    cluster.partition([follower, old, absent], [leader], [present]);
    await demands.agree("set e");
    cluster.heal();
    await demands.agree("set f");
  },
);
