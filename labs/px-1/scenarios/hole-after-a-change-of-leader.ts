import { reliable, scenario, SETTLE_MS } from "raftlab/kit";

/**
 * Other servers accept a leader's later command, but none accepts its earlier one. Then the leader is disconnected. The next
 * leader finds an empty slot below a used one, and must fill it, or nothing more can be applied (Paxos Made Simple §3). A program
 * that sends all pending commands together has no such hole.
 */
export default scenario(
  "a hole in the log after a leader change",
  { points: 6, goals: ["succession"], servers: 3, network: reliable, promises: ["disconnect", "hold"] },
  async ({ cluster, demands }) => {
    await demands.agree("set a");
    for (let round = 0; round < 2; round++) {
      const leader = await demands.calm(SETTLE_MS);
      const missing = cluster.command("set b");
      const hold = cluster.hold({ from: leader, part: "request", where: ({ text }) => text.includes(missing) });
      await demands.tryAt(leader, missing);
      await demands.tryAt(leader, cluster.command("set c"));
      await cluster.sleep(5);
      cluster.disconnect(leader);
      await demands.agree("set d");
      cluster.release(hold);
      cluster.heal();
      await demands.agree("set e");
    }
  },
);
