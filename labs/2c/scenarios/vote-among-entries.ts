import { everyoneRestarts, SAVED_MS, scenario } from "raftlab/kit";
import { reboot, submit, untilApplied } from "../../shared/cluster-steps";
import { Duel } from "../../shared/duel";
import { voteAfterEntries } from "../../shared/goals/second-vote";

/** Time from `start` until two servers commit: a slow heartbeat, with some slack. */
const COMMIT_WITHIN_MS = 1_000;

/**
 * The maximum random gap between the entries and the vote request, and between the vote and the crash: one write to a
 * slow disk.
 */
const APART_MS = 8;

/**
 * Delayed entries reach a server just before a vote request. The server votes and crashes. Its last save must hold its
 * latest state, so after the restart it must not vote for another candidate in that term (Raft §5.2, Figure 2). This
 * matters for programs that save entries in the background, or separately from the vote.
 */
export default scenario(
  "a vote right after entries",
  {
    plan: "deliver entries just before a vote request, restart the voter, and let a second candidate ask it.",
    points: 5,
    goals: ["recovery", voteAfterEntries],
    servers: 3,
    faults: ["disconnect", "hold", "pause", "crash", "restart", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const { rng } = cluster;
    await demands.agree("set a");
    for (const [voteAfterMs, crashAfterMs] of [
      [0, 0],
      [0, SAVED_MS],
      [rng.int(1, APART_MS), rng.int(1, APART_MS)],
    ]) {
      const leader = await demands.leader();
      const voter = rng.pick(cluster.except(leader));
      const entries = cluster.hold({ from: leader, to: voter, part: "request" });
      const taken = await submit(context, leader, "set b");
      await untilApplied(
        cluster,
        "the entry is committed without the voter",
        leader,
        taken?.index ?? 0,
        COMMIT_WITHIN_MS,
      );
      entries.close();

      const duel = await Duel.begin(cluster, voter);
      cluster.release(entries);
      await cluster.sleep(voteAfterMs);
      await duel.ask(duel.first, voter);
      await cluster.sleep(crashAfterMs);
      if (await duel.win()) {
        await reboot(cluster, voter);
        await duel.tryAgain(voter);
      }
      await duel.end();
      await demands.agree("set c");
    }
    await everyoneRestarts(context);
  },
);
