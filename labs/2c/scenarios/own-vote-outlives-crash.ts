import { reliable, scenario } from "raftlab/kit";
import { Duel } from "../../shared/duel";

/** What it has just sent as leader is lost by then, ms: the other candidate would yield to it. */
const LOST_MS = 3;

/**
 * A candidate wins by its own vote and another, and crashes before it has done anything else: back again it is asked by
 * the other candidate of that term. It has voted, for itself (Raft §5.2). The schedule is steered.
 */
export default scenario(
  "a candidate's own vote survives its crash",
  {
    points: 7,
    shows: ["recovery"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "hold", "pause", "crash", "restart", "lose"],
  },
  async ({ cluster, demands }) => {
    for (const isLeader of [true, true, false]) {
      await demands.agree("before");
      const leader = await demands.leader();
      if (!isLeader) {
        // A candidate now: the other one voted for it in the term before.
        cluster.crash(leader);
        await cluster.restart(leader);
      }
      const duel = await Duel.begin(cluster, isLeader ? leader : cluster.dice.pick(cluster.except(leader)), leader);
      const { first, voter } = duel;
      await duel.ask(first, voter);
      if (await duel.win()) {
        cluster.crash(first);
        await cluster.sleep(LOST_MS);
        cluster.disconnect(voter);
        await cluster.restart(first);
        cluster.reconnect(first);
        await duel.tryAgain(first);
      }
      await duel.end();
      await demands.agree("after the duel");
    }
  },
);
