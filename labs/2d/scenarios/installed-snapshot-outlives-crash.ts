import {
  afterAnswer,
  answeredUnsaved,
  betweenSaves,
  elect,
  firstOf,
  SAVED_MS,
  scenario,
  type ScenarioContext,
} from "raftlab/kit";
import {
  healAndAgree,
  reboot,
  sleepBetween,
  submit,
  untilApplied,
  untilDown,
  untilHeld,
} from "../../shared/cluster-steps";
import {
  burst,
  SNAPSHOT_EVERY,
  SNAPSHOT_TAKEN_MS,
  snapshotsTo,
  untilInstalled,
  upToASnapshot,
} from "../../shared/compaction";
import { snapshotEndsInOldTail } from "../../shared/goals/compacted-logs";
import { leaderIsSoleHolder } from "../../shared/goals/crashes";
import { crashesAfterSnapshot } from "../../shared/goals/snapshots-in-flight";
import { replacedOnDisk, savedByTwo, withAnOldTail, type Roles } from "../../shared/saved-by-two";

/** Time for a leader to commit, or to contact a server that has returned: a few slow heartbeats. */
const HEARTBEATS_MS = 1_000;

/**
 * A server crashes while it installs a snapshot, or right after it replies. After the restart, it must have everything
 * that it acknowledged (Raft §7; Figure 2 requires saving before replying). Its state must also be consistent with the
 * log of the third server, which crashed before it took a snapshot.
 */
export default scenario(
  "an installed snapshot survives a crash",
  {
    plan: "crash a lagging server while it installs a snapshot or just afterward, and restart it.",
    points: 6,
    goals: ["compaction", crashesAfterSnapshot, snapshotEndsInOldTail, leaderIsSoleHolder],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "hold", "pause", "crash", "crash within", "restart", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const { rng } = cluster;
    let last = await burst(context, rng.int(0, 2));
    const leader = await demands.leader();
    const [absent, keeper] = rng.shuffle(cluster.except(leader));
    cluster.disconnect(absent);
    for (let i = SNAPSHOT_EVERY + rng.int(0, 3) - last; i > 0; i--) {
      last = (await submit(context, leader, "set a"))?.index ?? last;
    }
    await untilApplied(
      cluster,
      "the entries are committed without the disconnected server",
      leader,
      last,
      HEARTBEATS_MS,
    );
    cluster.crash(keeper);
    await cluster.sleep(SNAPSHOT_TAKEN_MS);

    const hold = cluster.hold(snapshotsTo(context, absent));
    cluster.reconnect(absent);
    await untilHeld(cluster, "a snapshot is held", hold, HEARTBEATS_MS);
    const plan = firstOf(betweenSaves, answeredUnsaved, afterAnswer);
    cluster.crashWithin(absent, plan);
    cluster.release(hold);
    await untilDown(cluster, "the receiver crashes while it handles the snapshot", absent, SAVED_MS);
    cluster.callOffCrashes();
    await sleepBetween(cluster, 2, 100);
    // If the server saved the snapshot, it must manage without the leader. Otherwise the leader stays, and must resend
    // it.
    if (cluster.server(absent).disk.snapshot !== undefined) cluster.disconnect(leader);
    await cluster.restart(absent, keeper);
    await demands.agree("set b");
    await healAndAgree(context, "set c");
    // The follower's next entry has the same index as an old entry that it once saved. It must save the new entry
    // anyway.
    await savedByTwo(context, await overALongerLog(context), { commands: 1, comesBack: "holder" });
    // Keep the regular snapshots out of the next step.
    await upToASnapshot(context);
    await demands.agree("set c");
    await replacedOnDisk(context, (holder) => cluster.snapshot(holder));
    await shortenedLogLeads(context);
    await snapshotWhileSaving(context);
    await upToASnapshot(context, SNAPSHOT_EVERY);
  },
);

/**
 * A server whose log has shrunk is elected. Its first entry as leader has the same index as an old entry that it once
 * saved.
 */
async function shortenedLogLeads(context: ScenarioContext): Promise<void> {
  const { leader, holder, absent } = await overALongerLog(context);
  const roles = { leader: holder, holder: leader, absent };
  if (await elect(context.cluster, holder)) await savedByTwo(context, roles, { commands: 1, comesBack: "leader" });
  context.cluster.heal();
}

/** The leader takes a snapshot while it may still be saving an entry. That save must not bring the old log back. */
async function snapshotWhileSaving(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  await demands.agree("set d");
  const leader = await demands.leader();
  await submit(context, leader, "set e");
  await cluster.snapshot(leader);
  await cluster.sleep(SAVED_MS);
  await reboot(cluster, leader);
  await demands.agree("set c");
}

/**
 * Gives one follower (`holder`) a log that is longer than the leader's, and then has it install a snapshot over that
 * log.
 */
async function overALongerLog(context: ScenarioContext, missed = 1): Promise<Roles> {
  const { cluster } = context;
  const roles = await withAnOldTail(context, missed + 4, missed);
  await cluster.snapshot(roles.leader);
  // Wait until the messages in flight have been dropped, so that `holder` gets the snapshot and not the entries.
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  cluster.reconnect(roles.holder);
  if (!(await untilInstalled(cluster, roles.holder)) && missed === 1) {
    // The leader may keep some entries that its snapshot covers.
    cluster.heal();
    await context.demands.agree("set c");
    return overALongerLog(context, SNAPSHOT_EVERY + 1);
  }
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  return roles;
}
