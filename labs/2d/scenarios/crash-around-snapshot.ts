import { betweenSaves, drawCrash, reliable, scenario } from "raftlab/kit";
import { smallAtRest, SNAPSHOT_EVERY, twoSnapshots } from "../../shared/compaction";

/**
 * Servers crash while they take or install a snapshot. After a restart, a server's saved state must match its saved snapshot
 * (Raft §7; docs/students/interface.md#persister).
 */
export default scenario(
  "crashes around snapshots",
  {
    points: 5,
    goals: ["compaction"],
    servers: 3,
    network: reliable,
    snapshotEvery: SNAPSHOT_EVERY,
    promises: ["disconnect", "crash within", "restart", "snapshot"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    const { dice } = cluster;
    await demands.agree("set a");
    for (let round = 0; round < 4; round++) {
      const leader = await demands.leader();
      const absent = dice.pick(cluster.except(leader));
      if (dice.chance(600_000)) cluster.disconnect(absent);
      const halves = dice.chance(600_000);
      for (const id of cluster.servers) if (halves || dice.chance(300_000)) cluster.crashWithin(id, plan(halves));
      for (let i = dice.int(SNAPSHOT_EVERY, SNAPSHOT_EVERY + 5); i > 0; i--) {
        await demands.tryAt(leader, cluster.command("set b"));
      }
      await cluster.sleep(dice.int(5, 400));
      // Servers that were down or disconnected are far behind, and may crash while they catch up.
      await cluster.restart(...cluster.servers);
      cluster.heal();
      cluster.crashWithin(absent, plan(halves));
      await cluster.sleep(dice.int(5, 600));
      cluster.callOffCrashes();
      await cluster.restart(...cluster.servers);
      await demands.agree("set c");
    }
    await twoSnapshots(stage);
    await smallAtRest(stage);

    function plan(halves: boolean): ReturnType<typeof drawCrash> {
      return halves ? betweenSaves : drawCrash(dice);
    }
  },
);
