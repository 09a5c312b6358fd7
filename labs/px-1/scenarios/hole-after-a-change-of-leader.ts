import { goal, hasReached, scenario, SETTLE_MS, type RunView } from "raftlab/kit";
import { healAndAgree, untilHeld } from "../../shared/cluster-steps";
import { acceptedIn, type Accepted } from "../../shared/goals/accepted-entries";
import { appliedAt, nextElection } from "../../shared/goals/history";
import { carries, hasProposal } from "../../shared/goals/proposals";
import { propose } from "../../shared/propose";

/** Time for a leader to close a batch, so that the next command travels alone. */
const BATCH_MS = 20;

/** Returns the pairs of consecutive proposals in which a leader made the second while the first was undecided. */
function overlapping(run: RunView): [Accepted, Accepted][] {
  const proposals = acceptedIn(run);
  return proposals
    .slice(1)
    .map((second, i): [Accepted, Accepted] => [proposals[i], second])
    .filter(([first, { server, term, n }]) => first.term === term && appliedAt(run, server, n) < first.index);
}

const hole = goal(
  "a new leader has a command for a slot, but none for the slot before",
  (run) =>
    overlapping(run).some(([first, second]) => {
      const next = nextElection(run, second.n);
      return (
        next !== undefined &&
        hasProposal(run, next.server, second, next.n) &&
        !hasProposal(run, next.server, first, next.n)
      );
    }),
  (run) =>
    overlapping(run).some(([first, second]) =>
      run.all("send").some((sent) => carries(sent, second) && !carries(sent, first)),
    ),
);

/**
 * Other servers accept a leader's later command, but none accepts its earlier one. Then the leader is disconnected. The
 * next leader finds an empty slot below a used one, and must fill it, or nothing more can be applied (Paxos Made Simple
 * §3). A program that sends all pending commands together has no such hole.
 */
export default scenario(
  "a hole in the log after a leader change",
  {
    plan: "hold a leader's proposal, let its next one through, and then cut that leader off.",
    points: 6,
    goals: ["succession", hole],
    servers: 3,
    faults: ["disconnect", "hold"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (let round = 0; round < 2 && !hasReached(cluster, hole); round++) {
      const leader = await demands.calm(SETTLE_MS);
      const missing = cluster.command("set b");
      const hold = cluster.hold({ from: leader, part: "request", where: ({ text }) => text.includes(missing) });
      await demands.tryAt(leader, missing);
      await untilHeld(cluster, "a proposal is held", hold, SETTLE_MS);
      await cluster.sleep(BATCH_MS);
      await propose(context, leader, cluster.except(leader));
      cluster.disconnect(leader);
      await demands.agree("set d");
      cluster.release(hold);
      await healAndAgree(context, "set e");
    }
  },
);
