/**
 * The snapshot ends before the change, so it must keep the earlier voters. They hold again when the change is
 * overwritten. Until then, the change stays in force.
 */
import { goal, SAVED_MS, scenario } from "raftlab/kit";
import { reboot } from "../../shared/cluster-steps";
import { SNAPSHOT_EVERY, upToASnapshot } from "../../shared/compaction";
import { beginChange, otherVoters, shrinkTo } from "../../shared/members/changes";
import { electAtOnce, ELECTION_FAULTS, leadsAtOnce } from "../../shared/members/next-leader";
import { leaveWithOldMajority, meetsOldMajority } from "../../shared/members/old-majority";
import { mustLead, overwrite, overwritten, twoVotersGoOn } from "../../shared/members/probes";

const savesSnapshot = goal("a leader with an open change saves a snapshot");

export default scenario(
  "a snapshot while a change is open",
  {
    plan: "give a snapshot to a leader with an open change, overwrite the change, and make that server lead.",
    points: 12,
    goals: ["compaction", savesSnapshot, overwritten, leadsAtOnce, meetsOldMajority],
    servers: 5,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: [...ELECTION_FAULTS, "disconnect", "cut", "snapshot"],
  },
  async (context) => {
    const { cluster } = context;
    await shrinkTo(context, 3);
    for (const role of ["leader", "follower"] as const)
      await leaveWithOldMajority(context, role, (holder) => cluster.snapshot(holder));
    for (const restarts of [false, true]) {
      await upToASnapshot(context, SNAPSHOT_EVERY);
      const accepted = await beginChange(context, (leader) => otherVoters(cluster, leader)[0]);
      const { leader, server } = accepted;
      cluster.disconnect(leader);
      const { snapshot } = cluster.server(leader).disk;
      await cluster.snapshot(leader);
      await cluster.sleep(SAVED_MS);
      cluster.mark(savesSnapshot.name, cluster.server(leader).disk.snapshot !== snapshot);
      if (restarts) await reboot(cluster, leader);
      if (!(await overwrite(context, accepted))) return twoVotersGoOn(context);
      await electAtOnce(context, leader);
      await mustLead(context, leader, server);
    }
  },
);
