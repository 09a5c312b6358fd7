import { committed, elect, percent, SAVED_MS, scenario, type ScenarioContext } from "raftlab/kit";
import {
  disconnectFollower,
  drawRoles,
  healAndAgree,
  reboot,
  restartAll,
  sleepBetween,
} from "../../shared/cluster-steps";
import { burst, SNAPSHOT_EVERY, SNAPSHOT_TAKEN_MS, upToASnapshot } from "../../shared/compaction";
import { emptyLogIsAsked, emptyLogLeads } from "../../shared/goals/compacted-logs";

/** Time for several elections. */
const CAMPAIGNS_MS = 1_500;

/** Time for most leaders to resend a request that got no reply. */
const RETRY_MS = 500;

/**
 * A snapshot covers the whole log. Even with no entries left, a server must know the index and term of its last entry.
 * It needs them for elections and for replication, even after a restart (Raft §5.4.1, §7).
 */
export default scenario(
  "a log that ends with its snapshot",
  {
    plan: "hold elections and restart servers when a snapshot covers the whole log.",
    points: 4,
    goals: ["compaction", emptyLogIsAsked, emptyLogLeads],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "cut", "pause", "crash", "restart", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;

    // One server lacks the last entry that the snapshot covers. The others have the snapshot and an empty log, and must
    // not elect that server.
    await burst(context, SNAPSHOT_EVERY - 2 - (await demands.agree("set a")));
    const [first, lacking] = await disconnectFollower(context);
    await demands.agree("set a");
    await cluster.sleep(SNAPSHOT_TAKEN_MS);
    cluster.disconnect(first);
    cluster.reconnect(lacking);
    await elect(cluster, lacking);
    await demands.agree("set b");
    cluster.heal();

    // Fill the logs exactly up to the next snapshot, which is from a later term. All servers then restart with only
    // that snapshot.
    await upToASnapshot(context);
    await cluster.sleep(SAVED_MS);
    await restartAll(cluster);
    await elect(cluster, cluster.rng.pick(cluster.servers));

    // One server still has only the snapshot, while the others commit more. It must not win an election against them.
    const [leader, behind] = await disconnectFollower(context);
    await demands.agree("set c");
    if (cluster.rng.chance(percent(50))) {
      await reboot(cluster, behind);
    }
    await sleepBetween(cluster, 0, CAMPAIGNS_MS);
    cluster.disconnect(leader);
    cluster.reconnect(behind);
    await demands.agree("set d");
    cluster.heal();
    await snapshotsPassALaggard(context);
    await upToASnapshot(context, SNAPSHOT_EVERY);
  },
);

/**
 * A new leader gets no replies from a lagging server, so it keeps resending the same entries. Meanwhile it takes a
 * snapshot after each command, so the start of its log advances one entry at a time. At some point the log starts
 * exactly at the entries being resent, even in a program that retains up to one snapshot interval of old entries.
 */
async function snapshotsPassALaggard(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  await demands.agree("set e");
  const [, laggard, next] = await drawRoles(context);
  cluster.crash(laggard);
  await demands.agree("set f");
  await elect(cluster, next);
  cluster.cut(laggard, next);
  await cluster.restart(laggard);
  const { restored } = cluster.server(laggard);
  for (let i = 0; i <= SNAPSHOT_EVERY && cluster.server(laggard).restored === restored; i++) {
    const command = cluster.command("set g");
    await committed(cluster, next, await demands.tryAt(next, command), RETRY_MS);
    await cluster.snapshot(next);
    await cluster.sleep(RETRY_MS);
  }
  await healAndAgree(context, "set h");
}
