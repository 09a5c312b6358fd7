import { scenario } from "raftlab/kit";
import { healAndAgree } from "../../shared/cluster-steps";
import { addServer, otherVoters, shrinkTo } from "../../shared/members/changes";
import { connectOnly, twoVotersGoOn } from "../../shared/members/probes";

/** A new voter gets the whole log and counts, whether its leader has known it before or not (dissertation §4.1). */
export default scenario(
  "servers are added",
  {
    plan: "shrink to one voter, and add servers under one leader and then under another.",
    points: 6,
    goals: ["succession"],
    servers: 5,
    faults: ["crash", "restart", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await shrinkTo(context, 1);
    await addServer(context);
    await addServer(context);
    await twoVotersGoOn(context);
    await healAndAgree(context, "set a");
    const added = [await addServer(context), await addServer(context)];
    connectOnly(cluster, [...added, otherVoters(cluster, ...added)[0]]);
    await demands.agree("set b");
  },
);
