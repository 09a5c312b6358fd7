import { reliable, scenario } from "raftlab/kit";
import { burst, smallAtRest, SNAPSHOT_EVERY, snapshotsTo, twoSnapshots } from "../../shared/compaction";

/**
 * While a snapshot is in flight, the leader changes and the receiver may restart. Then the snapshot arrives, along with the one
 * from the new leader (Raft §5.1, §7).
 */
export default scenario(
  "the leader changes while a snapshot is in flight",
  {
    points: 4,
    goals: ["compaction"],
    servers: 5,
    network: reliable,
    snapshotEvery: SNAPSHOT_EVERY,
    promises: ["disconnect", "hold", "crash", "restart", "snapshot"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    const { dice } = cluster;
    await demands.agree("set a");
    for (let round = 0; round < 3; round++) {
      const leader = await demands.leader();
      const absent = dice.pick(cluster.except(leader));
      cluster.disconnect(absent);
      await burst(stage, dice.int(SNAPSHOT_EVERY, SNAPSHOT_EVERY + 5));
      const hold = cluster.hold(snapshotsTo(stage, absent));
      cluster.reconnect(absent);
      await cluster.reach("a snapshot is held", () => hold.caught.length > 0, 1_000);
      if (dice.chance(500_000)) cluster.crash(leader);
      else cluster.disconnect(leader);
      await cluster.sleep(dice.int(0, 1_500));
      if (dice.chance(400_000)) {
        cluster.crash(absent);
        await cluster.restart(absent);
      }
      cluster.release(hold, (caught) => dice.shuffle(caught));
      await demands.agree("set b");
      cluster.heal();
      await cluster.restart(leader);
      await demands.agree("set c");
    }
    await twoSnapshots(stage);
    await smallAtRest(stage);
  },
);
