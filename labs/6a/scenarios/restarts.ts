/**
 * After a restart, a server goes by the newest change in its log, although it no longer knows what is committed
 * (dissertation §4.1).
 */
import { AGREE_WITHIN_MS, committed, goal, SAVED_MS, scenario, type ScenarioContext } from "raftlab/kit";
import { healAndAgree, reboot } from "../../shared/cluster-steps";
import { addServer, beginChange, otherVoters, readyLeader, shrinkTo, toggle } from "../../shared/members/changes";
import { electAtOnce, ELECTION_FAULTS, leadsAtOnce } from "../../shared/members/next-leader";
import { healAndCatchUp, isDecided, twoVotersGoOn } from "../../shared/members/probes";

const crashesWhileOpen = goal("all voters crash while a change is open");

export default scenario(
  "the voters survive a restart",
  {
    plan: "restart voters that have missed changes, or have open or committed ones, down to a lone voter.",
    points: 6,
    goals: ["recovery", crashesWhileOpen, leadsAtOnce],
    servers: 5,
    faults: [...ELECTION_FAULTS, "cut", "disconnect", "echo", "duplicate"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await newestChangeCounts(context);
    await addServer(context);
    const accepted = await beginChange(context, (leader) => otherVoters(cluster, leader)[0]);
    // The followers get the change, but their replies are lost.
    for (const id of cluster.except(accepted.leader)) cluster.cut(id, accepted.leader);
    await cluster.sleep(SAVED_MS);
    cluster.mark(crashesWhileOpen.name, !isDecided(cluster, accepted));
    await reboot(cluster, ...cluster.voters);
    await twoVotersGoOn(context);
    await healAndAgree(context, "set a");
    await shrinkTo(context, 2);
    await reboot(cluster, ...cluster.voters);
    // The last voter restarts before it learns that it is alone for good.
    const last = await beginChange(context, (leader) => leader);
    if (await committed(cluster, last.leader, last, AGREE_WITHIN_MS)) cluster.disconnect(last.leader);
    await reboot(cluster, ...cluster.voters);
    await demands.agree("set b");
    cluster.heal();
    await addServer(context);
  },
);

/** A restarted follower gets two changes at once, and then a late copy of the first. */
async function newestChangeCounts(context: ScenarioContext): Promise<void> {
  const { cluster } = context;
  const [follower, first, second] = otherVoters(cluster, await readyLeader(context));
  const calls = cluster.hold({ to: follower, part: "request" });
  // A server that gets no requests would time out, and depose the leader on its return.
  cluster.crash(follower);
  const sent = cluster.capture({ to: follower, part: "request" });
  await toggle(context, first);
  sent.close();
  await toggle(context, second);
  for (const id of [first, second]) cluster.crash(id);
  await cluster.restart(follower);
  calls.drop();
  await healAndCatchUp(context);
  await cluster.deliverAgain(sent.seen, { thenWaitMs: SAVED_MS });
  await electAtOnce(context, follower);
}
