import { hasReached, scenario, type ScenarioContext } from "raftlab/kit";
import { reboot } from "../../shared/cluster-steps";
import { Duel } from "../../shared/duel";
import { voteInKnownTerm, voteInNewTerm } from "../../shared/goals/second-vote";
import { afterItsReply } from "../../shared/saved-by-two";

/**
 * A server votes, its candidate wins, and the server crashes. After it restarts, another candidate from the same term
 * asks for its vote, and must not get it (Raft §5.2; Figure 2 requires saving votedFor before replying). The test
 * controls message delivery, so every run reaches this situation.
 */
export default scenario(
  "one vote per term, even after a crash",
  {
    plan: "restart a server right after its vote, and let a second candidate from the same term ask it.",
    points: 7,
    goals: ["recovery", voteInNewTerm, voteInKnownTerm],
    servers: 3,
    faults: ["disconnect", "hold", "echo", "duplicate", "pause", "crash", "crash within", "restart", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    // S0 is once the winner and once the loser, because a program may treat that id differently.
    const [voter, other] = cluster.rng.shuffle(cluster.except(0));
    await play(context, await Duel.begin(cluster, voter, other), "ask");
    await play(context, await Duel.begin(cluster, voter, 0), "askTwice");
    for (const then of ["stays up", "restarts"] as const) {
      await play(context, await Duel.beginWithLeader(cluster, await demands.leader(), then), "ask");
      if (hasReached(cluster, voteInKnownTerm)) break;
    }
  },
);

/** The voter crashes right after its reply, or at the latest when its candidate has won. */
async function play({ cluster, demands }: ScenarioContext, duel: Duel, asks: "ask" | "askTwice"): Promise<void> {
  const { first, voter } = duel;
  cluster.crashWithin(voter, afterItsReply);
  await duel[asks](first, voter);
  if (await duel.win()) {
    await reboot(cluster, voter);
    await duel.tryAgain(voter);
  }
  await duel.end();
  await demands.agree("set b");
}
