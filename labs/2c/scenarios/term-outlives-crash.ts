import { everyoneRestarts, scenario } from "raftlab/kit";
import { drawRoles, pickFollower, reboot, untilSeen } from "../../shared/cluster-steps";
import { crashesAfterACandidate, crashesInLeadersTerm } from "../../shared/goals/crashes";

/** Time for every server to send a message in the new term: a slow heartbeat, with some slack. */
const SPOKEN_MS = 300;

/** Time for a losing candidate to request votes, and for one request and its reply to arrive. */
const ASKED_WITHIN_MS = 2_000;
const ANSWERED_MS = 4;

/**
 * Two servers learn of a new term from its leader, without voting or getting an entry in that term, and then crash.
 * After they restart, they must remember the term (Raft §5.1; Figure 2 requires saving currentTerm before replying).
 * The same goes for a server that learns of a term from a candidate that it rejects.
 */
export default scenario(
  "a term survives a crash",
  {
    plan: "crash and restart servers that have learned of a new term without voting in it.",
    points: 4,
    goals: ["recovery", crashesInLeadersTerm, crashesAfterACandidate],
    servers: 5,
    faults: ["disconnect", "hold", "crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const [former, away] = await pickFollower(context);
    cluster.crash(away);
    cluster.disconnect(former);
    const { term } = cluster.server(await demands.leader());
    // Let the requests for votes get lost first.
    await cluster.sleep(ANSWERED_MS);
    await cluster.restart(away);
    await cluster.reach("the restarted server learns the term", () => cluster.server(away).term >= term, SPOKEN_MS);
    cluster.reconnect(former);
    await demands.calm(SPOKEN_MS);
    await reboot(cluster, former, away);
    await demands.agree("set b");

    const [, behind, voter] = await drawRoles(context);
    cluster.disconnect(behind);
    await demands.agree("set c");
    // The candidate can exchange messages only with the voter.
    const others = cluster.except(behind, voter);
    const unheard = [cluster.hold({ from: behind, to: others }), cluster.hold({ from: others, to: behind })];
    const answers = cluster.capture({ from: voter, to: behind });
    cluster.reconnect(behind);
    await untilSeen(cluster, "the voter replies to the candidate", answers, ASKED_WITHIN_MS);
    await cluster.sleep(ANSWERED_MS);
    cluster.crash(voter);
    for (const held of unheard) cluster.release(held);
    await cluster.restart(voter);
    await demands.agree("set d");
    await everyoneRestarts(context);
  },
);
