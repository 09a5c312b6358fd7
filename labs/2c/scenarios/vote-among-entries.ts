import { everyoneRestarts, reliable, scenario } from "raftlab/kit";
import { Duel } from "../../shared/duel";

/** Time from `start` until two servers commit: a slow heartbeat, with some slack. */
const COMMIT_WITHIN_MS = 1_000;

/** The maximum gap between the entries and the vote request, and between the vote and the crash: one write to a slow disk. */
const APART_MS = 8;

/**
 * Delayed entries reach a server just before a vote request. The server votes and crashes. Its last save must hold its latest
 * state, so after the restart it must not vote for another candidate in that term (Raft §5.2, Figure 2). This matters for
 * programs that save entries in the background, or separately from the vote.
 */
export default scenario(
  "a vote right after entries",
  {
    points: 5,
    goals: ["recovery"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "hold", "pause", "crash", "restart", "lose"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    const { dice } = cluster;
    for (let round = 0; round < 3; round++) {
      await demands.agree("set a");
      const leader = await demands.leader();
      const voter = dice.pick(cluster.except(leader));
      const entries = cluster.hold({ from: leader, to: voter, part: "request" });
      const taken = await demands.tryAt(leader, cluster.command("set b"));
      await cluster.reach(
        "the entry is committed without the voter",
        () => cluster.server(leader).applied >= (taken?.index ?? 0),
        COMMIT_WITHIN_MS,
      );
      entries.close();
      cluster.crash(leader);
      await cluster.restart(leader);

      const duel = await Duel.begin(cluster, voter);
      cluster.release(entries);
      await cluster.sleep(dice.int(0, APART_MS));
      await duel.ask(duel.first, voter);
      await cluster.sleep(dice.int(0, APART_MS));
      if (await duel.win()) {
        cluster.crash(voter);
        await cluster.restart(voter);
        await duel.tryAgain(voter);
      }
      await duel.end();
      await demands.agree("set c");
    }
    await everyoneRestarts(stage);
  },
);
