/**
 * The followers never learn that a removal is committed. They are a majority only of the new voters (dissertation
 * §4.1).
 */
import { AGREE_WITHIN_MS, committed, goal, scenario } from "raftlab/kit";
import { beginChange, otherVoters, shrinkTo } from "../../shared/members/changes";
import { connectOnly, twoVotersGoOn } from "../../shared/members/probes";

const isUnannounced = goal("only the leader has applied the removal");

export default scenario(
  "followers go by an uncommitted change",
  {
    plan: "cut off the leader and the removed server as soon as the leader applies the removal.",
    points: 6,
    goals: ["agreement", isUnannounced],
    servers: 5,
    faults: ["crash", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await shrinkTo(context, 4);
    const accepted = await beginChange(context, (leader) => otherVoters(cluster, leader)[0]);
    if (await committed(cluster, accepted.leader, accepted, AGREE_WITHIN_MS)) {
      const followers = otherVoters(cluster, accepted.leader);
      cluster.mark(
        isUnannounced.name,
        followers.every((id) => cluster.server(id).applied < accepted.index),
      );
      connectOnly(cluster, followers);
      await demands.agree("set a");
    }
    await twoVotersGoOn(context);
  },
);
