/**
 * A server votes and takes entries even if its own configuration lacks the caller, or the server itself (dissertation
 * §4.1).
 */
import { goal, scenario, type NodeId, type ScenarioContext } from "raftlab/kit";
import { reboot } from "../../shared/cluster-steps";
import { addServer, beginChange, finishChange, otherVoters, shrinkTo, toggle } from "../../shared/members/changes";
import { connectOnly, mustLead, twoVotersGoOn } from "../../shared/members/probes";
import { regroup } from "../../shared/members/regroup";

const missesAddition = goal("a server that has its own removal misses its addition");
const electsStranger = goal("an election needs a server that knows no other voter");

export default scenario(
  "a server helps servers that it does not know",
  {
    plan: "make the voters need a server that has missed its own addition, and one that has missed all others.",
    points: 6,
    goals: ["agreement", missesAddition, electsStranger],
    servers: 5,
    faults: ["crash", "restart", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await shrinkTo(context, 3);
    const spares = cluster.except(...cluster.voters);
    // After a restart, a server no longer knows that its removal is committed.
    for (const restarts of [false, true]) {
      const former = await missOwnAddition(context);
      if (!cluster.voters.includes(former)) return twoVotersGoOn(context);
      if (restarts) await reboot(cluster, former);
      await mustLead(context, otherVoters(cluster, await demands.leader(), former)[0], former);
    }

    const laggard = await missOwnAddition(context);
    if (!cluster.voters.includes(laggard)) return twoVotersGoOn(context);
    const old = otherVoters(cluster, laggard);
    for (const spare of spares) await addServer(context, spare);
    await toggle(context, ...old);
    const strangers = [otherVoters(cluster, await demands.leader(), laggard)[0], laggard];
    const { term } = cluster.server(strangers[0]);
    connectOnly(cluster, strangers);
    await regroup(context);
    await demands.agree("set b");
    cluster.mark(electsStranger.name, cluster.server(strangers[0]).term > term);
  },
);

/**
 * Removes the leader, adds it again, and cuts it off before it gets the addition. Returns it. Only a leader is sure to
 * learn of its own removal, since a program may stop sending to a removed follower at once.
 */
async function missOwnAddition(context: ScenarioContext): Promise<NodeId> {
  const { cluster } = context;
  const removal = await beginChange(context, (leader) => leader);
  const { leader: former } = removal;
  await finishChange(context, removal);
  const knows = !cluster.voters.includes(former);
  if (!knows) await toggle(context, former);
  const addition = await beginChange(context, () => former);
  cluster.disconnect(former);
  // A leader that never learns of its successor would refuse every vote.
  if (cluster.server(former).isLeader) await reboot(cluster, former);
  await finishChange(context, addition);
  cluster.mark(missesAddition.name, knows && cluster.voters.includes(former));
  return former;
}
