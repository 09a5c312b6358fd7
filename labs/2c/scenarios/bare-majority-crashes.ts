import { afterAnswer, committed, reliable, scenario } from "raftlab/kit";

/** Time from `start` to a follower's reply: a slow heartbeat, with some slack. */
const COMMIT_WITHIN_MS = 2_000;

/**
 * Two of three servers commit an entry, and then one or both of them crash. A crashed server restarts and can reach only the
 * third server, so the entry survives only if it was saved (Raft §5.4.3; Figure 2 requires saving before replying). The test
 * controls message delivery, so every run reaches this situation.
 */
export default scenario(
  "a bare majority commits and crashes",
  {
    points: 5,
    goals: ["recovery"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "hold", "crash", "crash within", "restart"],
  },
  async ({ cluster, demands }) => {
    for (let round = 0; round < 3; round++) {
      await demands.agree("set a");
      const leader = await demands.leader();
      const [holder, absent] = cluster.dice.shuffle(cluster.except(leader));
      cluster.disconnect(absent);
      const command = cluster.command("set b");
      const hold = cluster.hold({
        from: leader,
        to: holder,
        part: "request",
        where: ({ text }) => text.includes(command),
      });
      const taken = await demands.tryAt(leader, command);
      await cluster.reach("the entry is held", () => hold.caught.length > 0, COMMIT_WITHIN_MS);

      // Pick who crashes: the follower right after it sends its reply, the leader after it receives that reply, or both.
      const crashing = cluster.dice.pick([[holder], [leader], [holder, leader]]);
      if (crashing.includes(holder)) cluster.crashWithin(holder, afterAnswer);
      cluster.release(hold);
      const agreed = await committed(cluster, leader, taken, COMMIT_WITHIN_MS);
      for (const id of crashing) cluster.crash(id);

      const back = cluster.dice.pick(crashing);
      cluster.disconnect(...[leader, holder].filter((id) => id !== back));
      await cluster.sleep(cluster.dice.int(0, 100));
      await cluster.restart(...crashing);
      cluster.reconnect(absent);
      await demands.agree("set c");
      if (agreed !== undefined) demands.holds(agreed.index, command);
      cluster.heal();
      await demands.agree("set d");
    }
  },
);
