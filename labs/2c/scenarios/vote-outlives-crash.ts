import { afterAnswer, betweenWordAndSave, firstOf, reliable, scenario } from "raftlab/kit";
import { Duel } from "../../shared/duel";

/**
 * A server votes, its candidate wins, and the server crashes. After it restarts, another candidate from the same term asks for
 * its vote, and must not get it (Raft §5.2; Figure 2 requires saving votedFor before replying). The test controls message
 * delivery, so every run reaches this situation.
 */
export default scenario(
  "one vote per term, even after a crash",
  {
    points: 8,
    goals: ["recovery"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "hold", "echo", "duplicate", "pause", "crash", "crash within", "restart", "lose"],
  },
  async ({ cluster, demands }) => {
    // The voter either learns the new term from the vote request, or has saved that term earlier.
    for (const [round, begin] of [Duel.begin, Duel.begin, Duel.beginWithLeader].entries()) {
      await demands.agree("set a");
      const duel = await begin(cluster, await demands.leader());
      const { first, voter } = duel;
      // The voter crashes either right after it replies, or after its candidate has become leader.
      const atOnce = cluster.dice.chance(500_000);
      if (atOnce) cluster.crashWithin(voter, firstOf(betweenWordAndSave, afterAnswer));
      await (round === 1 ? duel.askTwice(first, voter) : duel.ask(first, voter));
      if (await duel.win()) {
        cluster.crash(voter);
        await cluster.restart(voter);
        await duel.tryAgain(voter);
      }
      await duel.end();
      await demands.agree("set b");
    }
  },
);
