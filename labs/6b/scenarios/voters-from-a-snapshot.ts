/**
 * A server learns of changes only from its leader's snapshot, and must keep them after a restart (dissertation §5.1).
 */
import { AGREE_WITHIN_MS, goal, LEADER_WITHIN_MS, scenario } from "raftlab/kit";
import { reboot } from "../../shared/cluster-steps";
import { BEYOND_A_TAIL, SNAPSHOT_EVERY, upToASnapshot } from "../../shared/compaction";
import { addServer, otherVoters, readyLeader, shrinkTo, toggle } from "../../shared/members/changes";
import { electAtOnce, ELECTION_FAULTS, leadsAtOnce } from "../../shared/members/next-leader";
import { mustLead } from "../../shared/members/probes";

const installs = goal("a server gets a snapshot in place of the changes that it has missed");

export default scenario(
  "a snapshot brings the voters",
  {
    plan: "replace voters while one is away, trim the logs, and make that server lead, once after a restart.",
    points: 12,
    goals: ["compaction", installs, leadsAtOnce],
    servers: 5,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: [...ELECTION_FAULTS, "disconnect", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await shrinkTo(context, 3);
    for (const restarts of [false, true]) {
      const [laggard, leaving] = otherVoters(cluster, await readyLeader(context));
      cluster.crash(laggard);
      const added = await addServer(context);
      await toggle(context, leaving);
      cluster.crash(leaving);
      // The snapshot comes from a leader that the laggard doesn't know, and no entry follows it.
      await electAtOnce(context, added);
      await upToASnapshot(context, BEYOND_A_TAIL);
      await cluster.restart(laggard);
      const { restored } = cluster.server(laggard);
      const hasInstalled = (): boolean => cluster.server(laggard).restored > restored;
      if (!(await cluster.reach(installs.name, hasInstalled, LEADER_WITHIN_MS + AGREE_WITHIN_MS)))
        await demands.agree("set a");
      if (restarts) await reboot(cluster, laggard);
      await electAtOnce(context, laggard);
      await mustLead(context, laggard, added);
    }
  },
);
