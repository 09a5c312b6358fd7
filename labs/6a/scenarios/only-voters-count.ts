import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";
import { healAndAgree, splitOff, submit } from "../../shared/cluster-steps";
import { otherVoters, shrinkTo } from "../../shared/members/changes";
import { twoVotersGoOn } from "../../shared/members/probes";

/** Removed servers still answer, but neither their votes nor their copies count (dissertation §4.1). */
export default scenario(
  "only voters count",
  {
    plan: "remove two servers, and then leave each voter in turn alone with them.",
    points: 6,
    goals: ["succession"],
    servers: 5,
    faults: ["crash", "restart", "partition", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await shrinkTo(context, 3);
    const removed = cluster.except(...cluster.voters);
    for (const voter of otherVoters(cluster)) {
      await healAndAgree(context, "set a");
      splitOff(cluster, voter, ...removed);
      await cluster.restart(...removed);
      await submit(context, voter, "set b");
      await cluster.sleep(ELECTION_GRACE_MS);
      await demands.agree("set c");
      for (const id of removed) cluster.crash(id);
    }
    await twoVotersGoOn(context);
  },
);
