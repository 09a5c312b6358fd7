/**
 * A removed server that gets no more requests asks for votes, with ever higher terms. The second one gets its removal,
 * if the leader sends that, and then its log is as good as anyone's (dissertation §4.2.3).
 */
import { AGREE_WITHIN_MS, committed, scenario, SETTLE_MS } from "raftlab/kit";
import { healAndAgree } from "../../shared/cluster-steps";
import { asksForVotes, mustStay } from "../../shared/members/after-removal";
import { beginChange, otherVoters } from "../../shared/members/changes";
import { twoVotersGoOn } from "../../shared/members/probes";

export default scenario(
  "a removed server keeps running",
  {
    plan: "remove two servers that never learn of the commit, and let them ask for votes.",
    points: 6,
    goals: ["agreement", asksForVotes],
    servers: 5,
    faults: ["hold", "lose", "crash", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (const getsRemoval of [false, true]) {
      const accepted = await beginChange(context, (leader) => otherVoters(cluster, leader)[0]);
      const { leader, server: removed } = accepted;
      let heldFromUs = getsRemoval ? Infinity : 0;
      const requests = cluster.hold({ to: removed, part: "request", where: ({ sentAtUs }) => sentAtUs >= heldFromUs });
      if (await committed(cluster, leader, accepted, AGREE_WITHIN_MS)) {
        heldFromUs = Math.min(heldFromUs, cluster.nowUs);
        await mustStay(context, accepted, removed);
      }
      requests.drop();
      // The removed server must not prevent an election either.
      await demands.agree("set a");
      if (!cluster.voters.includes(removed)) {
        cluster.disconnect(leader);
        await demands.agree("set b");
        cluster.crash(removed);
      }
      await healAndAgree(context, "set c");
      await cluster.sleep(SETTLE_MS);
    }
    await twoVotersGoOn(context);
  },
);
