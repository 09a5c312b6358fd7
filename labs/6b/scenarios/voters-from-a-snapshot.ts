import { goal, scenario } from "raftlab/kit";
import { healAndAgree, reboot } from "../../shared/cluster-steps";
import { SNAPSHOT_EVERY, twoSnapshots } from "../../shared/compaction";
import { addServer, otherVoters, readyLeader, shrinkTo, toggle } from "../../shared/members/changes";
import { mustLead } from "../../shared/members/probes";

const installs = goal("a server gets a snapshot in place of the changes that it has missed");

/**
 * A server learns of changes only from its leader's snapshot, and must keep them after a restart (dissertation §5.1).
 */
export default scenario(
  "a snapshot brings the voters",
  {
    summary:
      "The test's plan: replace voters while one is away, trim the logs, and make that server lead, once after a restart.",
    points: 16,
    goals: ["compaction", installs],
    servers: 5,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["crash", "restart", "disconnect", "snapshot"],
  },
  async (context) => {
    const { cluster } = context;
    await shrinkTo(context, 3);
    for (const restarts of [false, true]) {
      const [laggard, leaving] = otherVoters(cluster, await readyLeader(context));
      cluster.disconnect(laggard);
      const added = await addServer(context);
      await toggle(context, leaving);
      cluster.crash(leaving);
      const { restored } = cluster.server(laggard);
      await twoSnapshots(context);
      await healAndAgree(context, "set a");
      cluster.mark(installs.name, cluster.server(laggard).restored > restored);
      if (restarts) await reboot(cluster, laggard);
      await mustLead(context, laggard, added);
    }
  },
);
