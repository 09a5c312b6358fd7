/** A conflict undoes only the changes that it cuts from the log (dissertation §4.1). */
import { goal, LEADER_WITHIN_MS, SAVED_MS, scenario } from "raftlab/kit";
import { submit } from "../../shared/cluster-steps";
import { beginChange, otherVoters, shrinkTo } from "../../shared/members/changes";
import { electAtOnce, ELECTION_FAULTS, leadsAtOnce } from "../../shared/members/next-leader";
import { connectOnly, healAndCatchUp, mustLead, nobodyGoesOnAlone, twoVotersGoOn } from "../../shared/members/probes";

const survives = goal("a later leader commits a change, but overwrites the entry after it");

export default scenario(
  "the entry after a change is overwritten",
  {
    plan: "cut off a leader after it has sent a change, overwrite its next entry, and make it lead.",
    points: 3,
    goals: ["succession", survives, leadsAtOnce],
    servers: 5,
    faults: [...ELECTION_FAULTS, "cut", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await shrinkTo(context, 4);
    const { leader, server } = await beginChange(context, (current) => otherVoters(cluster, current)[0]);
    for (const id of cluster.except(leader)) cluster.cut(id, leader);
    await cluster.sleep(SAVED_MS);
    cluster.disconnect(leader);
    const next = await submit(context, leader, "set a");
    // The removed server would step down too soon, so the others get a head start.
    const requests = cluster.hold({ from: server, part: "request" });
    await cluster.waitUpTo(LEADER_WITHIN_MS, () => cluster.claimant(cluster.except(leader)) !== undefined);
    requests.drop();
    const rival = await demands.leader();
    // The rival can commit only with the old leader, so the change is still open when that server truncates its log.
    const [absent] = otherVoters(cluster, leader, server, rival);
    connectOnly(cluster, otherVoters(cluster, absent));
    await demands.agree("set b");
    await healAndCatchUp(context);
    if (!cluster.mark(survives.name, next !== undefined && !cluster.voters.includes(server)))
      return twoVotersGoOn(context);
    cluster.crash(server);
    await electAtOnce(context, leader);
    await mustLead(context, leader, otherVoters(cluster, leader)[0]);
    await nobodyGoesOnAlone(context);
  },
);
