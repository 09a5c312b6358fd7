import {
  afterSnapshot,
  betweenSaves,
  drawCrash,
  LEADER_WITHIN_MS,
  percent,
  scenario,
  type Cluster,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { disconnectFollower, sleepBetween, submitMany, untilDown } from "../../shared/cluster-steps";
import { smallAtRest, SNAPSHOT_EVERY, twoSnapshots, upToASnapshot } from "../../shared/compaction";
import { crashesWhileInstalling, crashesWhileTaking } from "../../shared/goals/compacted-logs";

/**
 * Servers crash while they take or install a snapshot. After a restart, a server's saved state must match its saved
 * snapshot (Raft §7; docs/students/interface.md#persister).
 */
export default scenario(
  "crashes around snapshots",
  {
    plan: "crash servers while they take or install a snapshot, and restart them.",
    points: 5,
    goals: ["compaction", crashesWhileInstalling, crashesWhileTaking],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "crash within", "restart", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const { rng } = cluster;
    await demands.agree("set a");
    await whileSavingSnapshots(context);
    for (const halves of [true, false, false]) {
      const leader = await demands.leader();
      const absent = rng.pick(cluster.except(leader));
      if (halves || rng.chance(percent(60))) cluster.disconnect(absent);
      for (const id of cluster.servers) if (halves || rng.chance(percent(30))) cluster.crashWithin(id, plan(halves));
      await submitMany(context, leader, "set b", rng.int(SNAPSHOT_EVERY, SNAPSHOT_EVERY + 5));
      await sleepBetween(cluster, 5, 400);
      // Servers that were down or disconnected are far behind, and may crash while they catch up.
      await cluster.restart(...cluster.servers);
      cluster.heal();
      cluster.crashWithin(absent, plan(halves));
      await sleepBetween(cluster, 5, 600);
      cluster.callOffCrashes();
      await cluster.restart(...cluster.servers);
      await demands.agree("set c");
    }
    await upToASnapshot(context, SNAPSHOT_EVERY);
    await smallAtRest(context);

    function plan(halves: boolean): ReturnType<typeof drawCrash> {
      return halves ? betweenSaves : drawCrash(rng);
    }
  },
);

/** A follower crashes as it saves its leader's snapshot, and then as it saves one of its own. */
async function whileSavingSnapshots(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [, victim] = await disconnectFollower(context);
  await twoSnapshots(context);
  for (const cause of [() => cluster.reconnect(victim), () => cluster.snapshot(victim)]) {
    crashAtNextSnapshot(cluster, victim);
    await cause();
    await untilDown(cluster, "the server crashes as it saves a snapshot", victim, LEADER_WITHIN_MS);
    cluster.callOffCrashes();
    await cluster.restart(victim);
    await demands.agree("set d");
  }
}

/** Plans a crash after the first save of the next event that saves a new snapshot. */
function crashAtNextSnapshot(cluster: Cluster, id: NodeId): void {
  const afterNew = afterSnapshot(cluster.server(id).disk.snapshot);
  cluster.crashWithin(id, (effects) => afterNew(effects) && (betweenSaves(effects) ?? afterNew(effects)));
}
