/** Tests proposals that arrive after their slots are decided. */
import { ARRIVAL_MS, committed, goal, scenario, SETTLE_MS, type Goal } from "raftlab/kit";
import { healAndAgree, releaseShuffled, submit } from "../../shared/cluster-steps";
import { allAppliedAt } from "../../shared/goals/history";
import { lateProposals } from "../../shared/goals/proposals";
import { propose } from "../../shared/propose";

function lateProposal({ isKnown }: { isKnown: boolean }): Goal {
  return goal(
    `an old proposal reaches an acceptor that ${isKnown ? "knows" : "doesn't know"} that the slot is decided`,
    (run) =>
      lateProposals(run).some(({ to, n, index }) => {
        const knows = allAppliedAt(run, n).map((applied) => applied >= index);
        return knows.includes(true) && knows[to] === isKnown;
      }),
  );
}

/**
 * A leader's proposals are in flight when another leader takes over and decides the same slots. When they arrive, every
 * acceptor has promised a higher ballot, and must reject them (Paxos Made Simple §2.2, P1a).
 */
export default scenario(
  "late proposals from a former leader",
  {
    plan: "hold a leader's proposals until another leader has taken over and decided a command.",
    points: 4,
    goals: ["succession", lateProposal({ isKnown: false }), lateProposal({ isKnown: true })],
    servers: 3,
    faults: ["hold", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (const isKnown of cluster.rng.shuffle([false, true])) {
      const former = await demands.leader();
      const proposals = cluster.hold({ from: former, part: "request" });
      await propose(context, former, cluster.except(former), 3);
      proposals.close();
      cluster.disconnect(former);
      if (isKnown) await demands.agree("set c");
      const leader = await demands.leader();
      if (!isKnown) await committed(cluster, leader, await submit(context, leader, "set c"), SETTLE_MS);

      cluster.disconnect(leader);
      cluster.reconnect(former);
      releaseShuffled(cluster, proposals);
      await cluster.sleep(ARRIVAL_MS);
      await demands.agree("set d");
      await healAndAgree(context, "set e");
    }
  },
);
