/**
 * A change is in force as soon as a server has it, so the old majority is not enough to commit it (dissertation §4.1).
 */
import { goal, scenario, SETTLE_MS } from "raftlab/kit";
import { reboot, splitOff } from "../../shared/cluster-steps";
import { addServer, beginChange, finishChange, otherVoters, shrinkTo } from "../../shared/members/changes";
import { subjectOf } from "../../shared/members/offers";
import { leaveWithOldMajority, meetsOldMajority } from "../../shared/members/old-majority";
import { isDecided, twoVotersGoOn } from "../../shared/members/probes";

const staysOpen = goal("a change stays open although its leader reaches a majority of the old voters");

/** An old majority can fall short of a new one only if the number of old voters is odd. */
const CHANGES = [
  [5, "follower"],
  [3, "spare"],
  [3, "follower"],
  [1, "spare"],
] as const;

export default scenario(
  "the new voters decide a change",
  {
    plan: "let additions and removals reach a majority of the old voters, but not of the new ones.",
    points: 6,
    goals: ["agreement", staysOpen, meetsOldMajority],
    servers: 5,
    faults: ["crash", "restart", "partition", "disconnect", "cut"],
  },
  async (context) => {
    const { cluster } = context;
    for (const [size, subject] of CHANGES) {
      await shrinkTo(context, size);
      if (subject === "spare") await cluster.restart(cluster.except(...cluster.voters)[0]);
      const accepted = await beginChange(context, (leader) => subjectOf(cluster, leader, subject));
      const { leader, server, change } = accepted;
      const mates = otherVoters(cluster, leader, server).slice(0, Math.floor(change.voters.length / 2) - 1);
      splitOff(cluster, leader, ...mates, ...(subject === "follower" ? [server] : []));
      await cluster.sleep(SETTLE_MS);
      cluster.mark(staysOpen.name, !isDecided(cluster, accepted));
      cluster.heal();
      await finishChange(context, accepted);
      for (const id of cluster.except(...cluster.voters)) cluster.crash(id);
    }
    while (cluster.voters.length < 3) await addServer(context);
    await leaveWithOldMajority(context, "follower");
    // A restarted server applies the earlier changes again.
    await leaveWithOldMajority(context, "follower", (holder) => reboot(cluster, holder));
    await twoVotersGoOn(context);
  },
);
