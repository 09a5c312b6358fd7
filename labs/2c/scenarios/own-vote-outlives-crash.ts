import { scenario } from "raftlab/kit";
import { Duel } from "../../shared/duel";
import { winnerIsAsked } from "../../shared/goals/second-vote";

/**
 * Time for the crashed leader's last messages to be dropped. If they arrived, the other candidate would follow that
 * leader.
 */
const LOST_MS = 3;

/**
 * A candidate wins with its own vote and one other, and crashes immediately. After it restarts, the other candidate of
 * that term asks for its vote. It must remember that it voted for itself (Raft §5.2).
 */
export default scenario(
  "a candidate's own vote survives its crash",
  {
    plan: "restart the winner of an election at once, and let its rival from that term ask for its vote.",
    points: 7,
    goals: ["recovery", winnerIsAsked],
    servers: 3,
    faults: ["disconnect", "hold", "pause", "crash", "restart", "lose"],
  },
  async ({ cluster, demands }) => {
    await demands.agree("set a");
    const initial = await demands.leader();
    // Each server wins once. If possible, its rival is the leader that it voted for in the previous term.
    for (const winner of [...cluster.except(initial), initial]) {
      const leader = await demands.leader();
      const loser = leader === winner ? cluster.rng.pick(cluster.except(winner)) : leader;
      const duel = await Duel.begin(cluster, cluster.except(winner, loser)[0], loser);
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
