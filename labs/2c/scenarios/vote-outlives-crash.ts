import { afterAnswer, betweenWordAndSave, firstOf, reliable, scenario } from "raftlab/kit";
import { Duel } from "../../shared/duel";

/**
 * A server votes, its candidate wins, and it crashes: back again it is asked by another candidate of the same term. It
 * has voted (Raft §5.2; Figure 2: votedFor is saved before the answer). The schedule is steered: each run comes to the
 * point.
 */
export default scenario(
  "one vote per term, even after a crash",
  {
    points: 8,
    shows: ["recovery"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "hold", "echo", "duplicate", "pause", "crash", "crash within", "restart", "lose"],
  },
  async ({ cluster, demands }) => {
    // The new term comes with the request for the vote, or has been saved before.
    for (const [round, begin] of [Duel.begin, Duel.begin, Duel.beginWithLeader].entries()) {
      await demands.agree("before");
      const duel = await begin(cluster, await demands.leader());
      const { first, voter } = duel;
      // Either in the very event in which it answers, or once its candidate leads.
      const atOnce = cluster.dice.chance(500_000);
      if (atOnce) cluster.crashWithin(voter, firstOf(betweenWordAndSave, afterAnswer));
      await (round === 1 ? duel.askTwice(first, voter) : duel.ask(first, voter));
      if (await duel.win()) {
        cluster.crash(voter);
        await cluster.restart(voter);
        await duel.tryAgain(voter);
      }
      await duel.end();
      await demands.agree("after the duel");
    }
  },
);
