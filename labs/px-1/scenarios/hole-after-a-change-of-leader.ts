import { reliable, scenario, SETTLE_MS } from "raftlab/kit";

/**
 * A leader's later command is accepted by others, and an earlier one by nobody. Then the leader is gone. The next one finds
 * a slot with nothing in it below one that is in use, and must fill it, or nothing is ever applied again (Paxos Made Simple
 * §3). Where all open commands travel together, no hole appears.
 */
export default scenario(
  "a hole after a change of leader",
  { points: 6, shows: ["succession"], servers: 3, network: reliable, promises: ["disconnect", "hold"] },
  async ({ cluster, demands }) => {
    await demands.agree("before");
    for (let round = 0; round < 2; round++) {
      const leader = await demands.calm(SETTLE_MS);
      const missing = cluster.command("reaches nobody");
      const hold = cluster.hold({ from: leader, part: "request", where: ({ text }) => text.includes(missing) });
      await demands.tryAt(leader, missing);
      await demands.tryAt(leader, cluster.command("reaches the others"));
      await cluster.sleep(5);
      cluster.disconnect(leader);
      await demands.agree("after the hole");
      cluster.release(hold);
      cluster.heal();
      await demands.agree("by all");
    }
  },
);
