/**
 * Only the leader has its removal when it restarts. The other voter can't win with its shorter log, so the leader must
 * run again, without its own vote (dissertation §4.2.2, Figure 4.6).
 */
import { ELECTION_GRACE_MS, goal, SAVED_MS, scenario } from "raftlab/kit";
import { healAndAgree, reboot } from "../../shared/cluster-steps";
import { beginChange, shrinkTo, toggle } from "../../shared/members/changes";
import { nobodyGoesOnAlone } from "../../shared/members/probes";
import { mustStepDown } from "../../shared/members/after-removal";

const returnsWithRemoval = goal("a leader restarts with its own removal, which is committed later");

export default scenario(
  "the leader of two removes itself",
  {
    plan: "cut off and restart the leader of two voters while it removes itself.",
    points: 6,
    goals: ["succession", returnsWithRemoval],
    servers: 5,
    faults: ["crash", "restart", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await shrinkTo(context, 2);
    await nobodyGoesOnAlone(context);
    const { leader, index } = await beginChange(context, (current) => current);
    cluster.disconnect(leader);
    await cluster.sleep(SAVED_MS);
    await reboot(cluster, leader);
    await cluster.sleep(ELECTION_GRACE_MS);
    await healAndAgree(context, "set a");
    const { applied, term } = cluster.server(leader);
    if (!cluster.mark(returnsWithRemoval.name, !cluster.voters.includes(leader))) await toggle(context, leader);
    else if (applied >= index) await mustStepDown(context, leader, term);
    await demands.agree("set b");

    // A server that has removed itself can return, and lead again.
    const [other] = cluster.voters;
    await toggle(context, leader, other);
    cluster.crash(other);
    await demands.agree("set c");
  },
);
