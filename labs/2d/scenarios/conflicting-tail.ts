import { elect, percent, scenario, type NodeId, type ScenarioContext } from "raftlab/kit";
import { disconnectLeader, pickFollower, reboot, submitMany } from "../../shared/cluster-steps";
import { burst, smallAtRest, SNAPSHOT_EVERY, SNAPSHOT_TAKEN_MS, upToASnapshot } from "../../shared/compaction";
import { snapshotEndsInOldTail, snapshotIsPassedOn } from "../../shared/goals/compacted-logs";
import { shareTail } from "../../shared/shared-tail";

/**
 * A former leader has uncommitted entries at indices that the others have committed and compacted. When it installs
 * their snapshot, it must discard its own entries, including those after the snapshot (Raft §7: "discard the entire
 * log").
 */
export default scenario(
  "a snapshot replaces conflicting entries",
  {
    plan: "bring back servers with uncommitted entries at indices that the others' snapshots cover.",
    points: 5,
    goals: ["compaction", snapshotIsPassedOn, snapshotEndsInOldTail],
    servers: 5,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "partition", "pause", "crash", "restart", "snapshot"],
  },
  async (context) => {
    const { cluster } = context;
    await passedOn(context);
    const restartsFirst = cluster.rng.chance(percent(50));
    await overOldTail(context, { beyond: 6, more: 0, restarts: restartsFirst });
    await overOldTail(context, { beyond: 0, more: cluster.rng.int(1, 3), restarts: !restartsFirst });
    await replacedUpToSnapshot(context);
    await upToASnapshot(context);
    await smallAtRest(context);
  },
);

interface Round {
  /** How far the former leader's uncommitted entries reach beyond the others' next snapshot. */
  beyond: number;
  /** How many entries the others have after that snapshot. */
  more: number;
  /** Whether the former leader restarts after it has installed the snapshot. */
  restarts: boolean;
}

/** A former leader installs a snapshot over its uncommitted entries, and is elected again. */
async function overOldTail(context: ScenarioContext, { beyond, more, restarts }: Round): Promise<void> {
  const { cluster, demands } = context;
  await upToASnapshot(context);
  const [former, laggard] = await pickFollower(context);
  cluster.disconnect(former);
  // Crash the lagging server instead of disconnecting it, so that it returns in its old term and won't depose the
  // leader.
  cluster.crash(laggard);
  await submitMany(context, former, "set b", SNAPSHOT_EVERY + beyond);
  await burst(context, SNAPSHOT_EVERY - 1 + more);
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  cluster.reconnect(former);
  const index = await demands.agree("set c");

  if (restarts) {
    await reboot(cluster, former);
  }
  // The former leader must now send the lagging server either the snapshot or entries that follow it.
  await elect(cluster, former);
  await cluster.restart(laggard);
  await demands.agree("set d");
  await disconnectLeader(context);
  await demands.agree("set e");
  cluster.heal();
  await demands.applied(index);
}

/**
 * Two servers miss every entry. One installs the snapshot, becomes leader, and sends the snapshot to the other.
 */
async function passedOn(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [first, second] = cluster.rng.sample(cluster.except(await demands.leader()), 2);
  for (const id of [first, second]) cluster.crash(id);
  await burst(context, SNAPSHOT_EVERY);
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  await cluster.restart(first);
  await demands.agree("set f");
  await elect(cluster, first);
  await cluster.restart(second);
  await demands.agree("set a");
}

/**
 * Two servers share entries that no other server has. On `companion`, a new leader overwrites the first few. That
 * server then takes a snapshot and restarts. The rest of its old entries must be gone too, or they could help `former`,
 * which still has them all, win an election.
 */
async function replacedUpToSnapshot(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const { former, companion, leader, others } = await shareTail(context, 2 * SNAPSHOT_EVERY);
  const [late, helper] = others as [NodeId, NodeId];
  cluster.crash(late);
  cluster.partition([former, late], [companion, leader, helper]);
  let last: number;
  let command: string;
  do {
    command = cluster.command("set g");
    last = await demands.agree("set g", { command });
  } while (last % SNAPSHOT_EVERY > 0);
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  cluster.crash(companion);
  await cluster.restart(companion, late);
  cluster.partition([former, companion, late], [leader, helper]);
  await demands.agree("set h");
  demands.holds(last, command);
  cluster.heal();
}
