import { reliable, scenario } from "raftlab/kit";
import { Duel } from "../../shared/duel";

/** Time for the crashed leader's last messages to be dropped. If they arrived, the other candidate would follow that leader. */
const LOST_MS = 3;

/**
 * A candidate wins with its own vote and one other, and crashes immediately. After it restarts, the other candidate of that term
 * asks for its vote. It must remember that it voted for itself (Raft §5.2).
 */
export default scenario(
  "a candidate's own vote survives its crash",
  {
    points: 7,
    goals: ["recovery"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "hold", "pause", "crash", "restart", "lose"],
  },
  async ({ cluster, demands }) => {
    for (const isLeader of [true, true, false]) {
      await demands.agree("set a");
      const leader = await demands.leader();
      if (!isLeader) {
        // Restart the leader so that it runs as a candidate. Its rival will be a server that voted for it in the previous term.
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
      await demands.agree("set b");
    }
  },
);
