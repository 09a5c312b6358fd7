/**
 * A new leader may lack the open change of an earlier one. With four voters, the two changes can have disjoint
 * majorities. This is the bug that was found in the dissertation in 2015.
 */
import { goal, SAVED_MS, scenario } from "raftlab/kit";
import { healAndAgree, submit } from "../../shared/cluster-steps";
import { beginChange, offer, otherVoters, shrinkTo, toggled } from "../../shared/members/changes";
import { offerEachChange } from "../../shared/members/offers";
import { twoVotersGoOn } from "../../shared/members/probes";

const isOfferedEarly = goal("a new leader is offered a change while an earlier leader has another");

export default scenario(
  "a change before the first commit of a term",
  {
    plan: "cut off a leader with an open change, and offer the next leaders a change before they commit anything.",
    points: 7,
    goals: ["succession", isOfferedEarly],
    servers: 5,
    faults: ["crash", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await offerEachChange(context, await demands.leader(), cluster.voters);
    await shrinkTo(context, 4);
    // Among four voters, five terms include a server's second term as leader.
    for (let round = 0; round < 4; round++) {
      const first = await beginChange(context, (leader) => otherVoters(cluster, leader)[0]);
      cluster.disconnect(first.leader);
      const rival = await demands.leader();
      const competing = toggled(cluster.voters, first.leader);
      cluster.mark(isOfferedEarly.name, cluster.server(rival).term > first.term);
      await offer(context, rival, competing);
      await cluster.sleep(SAVED_MS);
      await submit(context, rival, "set a");
      await offer(context, rival, competing);
      await demands.agree("set b");
      await healAndAgree(context, "set c");
      if (cluster.voters.length < 4) break;
    }
    await twoVotersGoOn(context);
  },
);
