import { committed, SAVED_MS, scenario, type ScenarioContext } from "raftlab/kit";
import { drawRoles, makeCommands, restartAll, submit } from "../../shared/cluster-steps";
import { burst, SNAPSHOT_EVERY, SNAPSHOT_TAKEN_MS, twoSnapshots, upToASnapshot } from "../../shared/compaction";
import { coveredEntryArrivesAgain } from "../../shared/goals/compacted-logs";

/** Time from `start` until a server applies the entry: a few slow heartbeats. */
const APPLIED_WITHIN_MS = 1_500;

/**
 * AppendEntries requests arrive late and twice, after a snapshot covers some or all of their entries. The receiver must
 * keep both the snapshot and the entries that follow it (Raft §5.3, §7).
 */
export default scenario(
  "late AppendEntries around a snapshot",
  {
    plan: "deliver old AppendEntries requests again after snapshots cover their entries.",
    points: 5,
    goals: ["compaction", coveredEntryArrivesAgain],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "cut", "echo", "duplicate", "crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const last = await burst(context, cluster.rng.int(SNAPSHOT_EVERY - 7, SNAPSHOT_EVERY - 3));
    const leader = await demands.leader();
    const labels = makeCommands(cluster, "set a", SNAPSHOT_EVERY - last + cluster.rng.int(1, 3));
    const sent = cluster.capture({
      from: leader,
      part: "request",
      where: ({ text }) => labels.some((label) => text.includes(label)),
    });
    for (const command of labels) await demands.tryAt(leader, command);
    await burst(context, SNAPSHOT_EVERY / 2);
    await cluster.sleep(SNAPSHOT_TAKEN_MS);
    await cluster.deliverAgain(cluster.rng.shuffle(sent.seen), { everyMs: 20, forMs: 40 });
    // Repeat the delivery after two more snapshots, because a program may keep some entries that its snapshot covers.
    await twoSnapshots(context);
    await cluster.deliverAgain(cluster.rng.shuffle(sent.seen), { everyMs: 20, forMs: 40 });
    await demands.agree("set b");

    cluster.disconnect(leader);
    await demands.agree("set c");
    cluster.heal();
    await restartAll(cluster);
    await demands.agree("set d");
    await newEntryBehindCoveredOnes(context);
  },
);

/**
 * A follower's replies are lost while it takes a snapshot. So the next request starts inside that snapshot, and ends
 * with a new entry. The leader commits that entry with this follower alone, and leaves.
 */
async function newEntryBehindCoveredOnes(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  await upToASnapshot(context);
  const [leader, follower, other] = await drawRoles(context);
  cluster.cut(follower, leader);
  const covered = await submit(context, leader, "set e");
  await cluster.waitUpTo(APPLIED_WITHIN_MS, () => cluster.server(follower).applied >= (covered?.index ?? 0));
  await cluster.snapshot(follower);
  cluster.disconnect(other);
  const taken = await submit(context, leader, "set f");
  await cluster.sleep(SAVED_MS);
  cluster.mend(follower, leader);
  if (await committed(cluster, leader, taken, APPLIED_WITHIN_MS)) cluster.disconnect(leader);
  cluster.reconnect(other);
  await demands.agree("set g");
  cluster.heal();
}
