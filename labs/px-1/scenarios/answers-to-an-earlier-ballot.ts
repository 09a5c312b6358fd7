import { elect, goal, scenario } from "raftlab/kit";
import { disconnectLeader, drawRoles, healAndAgree, submit } from "../../shared/cluster-steps";
import { acceptedIn } from "../../shared/goals/accepted-entries";
import { appliedAt, elections, releasedMessages } from "../../shared/goals/history";
import { hasProposal } from "../../shared/goals/proposals";
import { propose } from "../../shared/propose";

/** Time for every server that receives a proposal to reply to it. */
const ANSWERED_MS = 10;

/** Time for a reconnected leader to learn of a higher ballot: a heartbeat of 200 ms, with some slack. */
const PRE_EMPTED_WITHIN_MS = 250;

const oldReply = goal("a leader gets a reply from its earlier ballot, about a slot that is still open", (run) =>
  releasedMessages(run).some(
    ({ from, to, n, sent, sender, before }) =>
      before.isLeader &&
      elections(run).filter(({ term }) => sender.term < term && term < before.term).length === 1 &&
      acceptedIn(run).some(
        (proposal) =>
          proposal.server === to && proposal.index > appliedAt(run, to, n) && hasProposal(run, from, proposal, sent.n),
      ),
  ),
);

/**
 * A leader and one acceptor, out of five servers, accept a command. The acceptor's reply is still in flight when the
 * leader is replaced. That leader wins again with a higher ballot, and proposes the command to one other server. Then
 * the old reply arrives. It counts only for the old ballot, because a command from an intervening ballot may still win
 * the slot (Paxos Made Simple §2.2).
 */
export default scenario(
  "replies to proposals from an earlier ballot",
  {
    plan: "hold an acceptor's reply until its leader has been replaced and has won again with a higher ballot.",
    points: 4,
    goals: ["succession", oldReply],
    servers: 5,
    faults: ["disconnect", "partition", "hold", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const [leader, mate, ...others] = await drawRoles(context);
    const answers = cluster.hold({ from: mate, to: leader });
    cluster.partition([leader, mate], others);
    await propose(context, leader, [mate]);
    answers.close();

    // A second leader is elected and disconnected. It gets a different command for the same slot, which no other server
    // sees.
    cluster.disconnect(leader, mate);
    const rival = await disconnectLeader(context);
    await submit(context, rival, "set c");

    // The first leader is preempted and wins again. From then on, its proposals reach only one server.
    const [helper, witness] = others.filter((id) => id !== rival);
    cluster.heal();
    cluster.disconnect(rival, mate);
    const leads = (): boolean => cluster.server(leader).isLeader;
    await cluster.reach("the first leader is preempted", () => !leads(), PRE_EMPTED_WITHIN_MS);
    const unheard = cluster.hold({ from: leader, to: [mate, witness], part: "request", where: leads });
    await elect(cluster, leader);
    await cluster.sleep(ANSWERED_MS);
    cluster.reconnect(mate);
    cluster.release(answers);
    await cluster.sleep(ANSWERED_MS);

    cluster.heal();
    cluster.disconnect(leader, helper);
    cluster.release(unheard);
    await demands.agree("set d");
    await healAndAgree(context, "set e");
  },
);
