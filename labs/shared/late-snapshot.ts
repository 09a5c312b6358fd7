/** Steps that delay snapshots and the replies to them. */
import { ARRIVAL_MS, committed, SAVED_MS, type Message, type NodeId, type ScenarioContext } from "raftlab/kit";
import { fill, pieces, SNAPSHOT_EVERY, SNAPSHOT_TAKEN_MS, snapshots, twoSnapshots, untilInstalled } from "./compaction";
import { carriesOneOf, ANNOUNCED_WITHIN_MS } from "./messages";
import { Sleeper } from "./sleeper";

/** Time to commit a command on healthy links: two slow heartbeats, with some slack. */
const COMMIT_WITHIN_MS = 1_500;

/** Time for a leader that batches commands to send them. */
const SENT_WITHIN_MS = 12;

/** A server that is this many entries behind needs a snapshot, even if its leader keeps some entries that the snapshot covers. */
const BEYOND_A_TAIL = 2 * SNAPSHOT_EVERY;

/** Whether the receiver of a late snapshot has merely stored the covered entries, or also knows that they are committed. */
export type Knowledge = "stored" | "committed";

/**
 * Delivers a snapshot to a server that has already acknowledged later entries, and is part of the bare majority that stores them.
 * Then disconnects the sender. The next leader must have those entries.
 * @param covered "committed" if the receiver has also just learned that the snapshot's entries are committed
 */
export async function lateSnapshot(stage: ScenarioContext, covered: Knowledge): Promise<void> {
  // Try with one snapshot and with two, because a program that keeps some covered entries sends a snapshot only after the second.
  for (const snapshots of [1, 2]) await sendLate(stage, covered, snapshots);
  await twoSnapshots(stage);
}

/** @param count the number of snapshots that come due while the entries are in flight */
async function sendLate(stage: ScenarioContext, covered: Knowledge, count: number): Promise<void> {
  const { cluster, demands } = stage;
  let last = await demands.agree("set s");
  while (last % SNAPSHOT_EVERY < SNAPSHOT_EVERY - 3) last = await demands.agree("set s");
  const within = count * SNAPSHOT_EVERY - (last % SNAPSHOT_EVERY);
  const leader = await demands.leader();
  const [late, other] = cluster.dice.shuffle(cluster.except(leader));

  // Submit commands up to the index of a snapshot, and two beyond it. Hold all of them on their way to `late`, and the last two
  // on their way to `other`.
  const commands = Array.from({ length: within + 2 }, () => cluster.command("set t"));
  const toLate = { from: leader, to: late, part: "request" } as const;
  const entries = cluster.hold({ ...toLate, where: carriesOneOf(commands) });
  const after = cluster.hold({ ...toLate, to: other, where: carriesOneOf(commands.slice(within)) });
  const snapshot = cluster.hold(snapshots(stage, leader, late));
  const answers = cluster.hold({ from: other, to: leader });
  for (const [i, command] of commands.entries()) {
    if (i <= within) await cluster.sleep(i < within ? ARRIVAL_MS : SENT_WITHIN_MS); // keeps the messages in order
    await demands.tryAt(leader, command);
  }
  // Let the leader send all the entries before the replies are released and it commits the first one.
  await cluster.sleep(SENT_WITHIN_MS);
  const startedUs = cluster.nowUs;
  cluster.release(answers);
  await cluster.reach("a snapshot is held behind entries", () => snapshot.caught.length > 0, COMMIT_WITHIN_MS);
  await cluster.sleep(covered === "committed" ? ANNOUNCED_WITHIN_MS : SNAPSHOT_TAKEN_MS);
  cluster.disconnect(other);
  cluster.release(after);

  // Deliver the entries, and then immediately the snapshot.
  const arriving = ({ sentAtUs }: Message): boolean => covered === "committed" || sentAtUs <= startedUs;
  cluster.release(entries, (caught) => caught.filter(arriving).sort((a, b) => a.call - b.call));
  await cluster.sleep(0.1);
  cluster.release(snapshot);
  // Keep the leader from repairing the follower's log afterward.
  const { nowUs } = cluster;
  const repairs = cluster.hold({ ...toLate, where: ({ sentAtUs }) => sentAtUs > nowUs });
  await cluster.reach(
    "the late server acknowledges the entries",
    () => cluster.server(leader).applied >= last + commands.length,
    SAVED_MS,
  );
  cluster.disconnect(leader);
  cluster.release(repairs);
  cluster.reconnect(other);
  await demands.agree("set u");
  cluster.heal();
  await demands.agree("set v");
}

/**
 * Delivers a snapshot to a server that has already applied past it, although the server's own snapshot is older. The server needs
 * nothing from the new snapshot (Raft §7). It is paused during the setup, and gets the entries before it gets the snapshot.
 */
export async function overtakenSnapshot(stage: ScenarioContext): Promise<void> {
  const isSent = (await overtake(stage, 0)) || (await overtake(stage, BEYOND_A_TAIL));
  stage.cluster.mark("a snapshot follows the entries to the paused server", isSent);
}

/**
 * Returns whether the leader sent a snapshot.
 * @param extra the number of additional entries that the paused server misses
 */
async function overtake(stage: ScenarioContext, extra: number): Promise<boolean> {
  const { cluster, demands } = stage;
  const last = await fill(stage, SNAPSHOT_EVERY + 1);
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  const leader = await demands.leader();
  const late = cluster.dice.pick(cluster.except(leader));
  const commands = Array.from({ length: extra + cluster.dice.int(3, 5) }, () => cluster.command("set w"));
  const end = last + commands.length;
  const sleeper = new Sleeper(stage, leader, late, commands);
  for (const command of commands) await demands.tryAt(leader, command);
  await cluster.reach(
    "the leader commits without the paused server",
    () => cluster.server(leader).applied >= end,
    COMMIT_WITHIN_MS,
  );
  await sleeper.refuseHeartbeats();
  await cluster.sleep(ANNOUNCED_WITHIN_MS);
  // A leader may back up only one entry per rejection, which is too slow if the server missed many. In that case, compact the
  // leader's whole log, so that it has to send the snapshot at once.
  await cluster.snapshot(leader, extra > 0 ? end : cluster.dice.int(last + 1, end - 1));
  const isSent = await sleeper.untilSnapshot();
  await cluster.sleep(ANNOUNCED_WITHIN_MS);
  cluster.resume(late);
  await demands.agree("set v");
  return isSent;
}

/**
 * Like {@link lateSnapshot} with "stored", but for programs that send entries only with heartbeats. The followers are paused
 * until all messages have been sent.
 */
export async function snapshotBehindEntries(stage: ScenarioContext): Promise<void> {
  const isSent = (await sendBehind(stage, 0)) || (await sendBehind(stage, BEYOND_A_TAIL));
  stage.cluster.mark("a snapshot follows the heartbeats to the paused server", isSent);
}

/**
 * Returns whether the leader sent a snapshot.
 * @param extra the number of additional entries that the snapshot covers
 */
async function sendBehind(stage: ScenarioContext, extra: number): Promise<boolean> {
  const { cluster, demands } = stage;
  const last = await fill(stage, 1);
  const leader = await demands.leader();
  const [late, other] = cluster.dice.shuffle(cluster.except(leader));
  const commands = Array.from({ length: extra + 4 }, () => cluster.command("set t"));
  // Submits commands, and waits for the leader to send them. The wait is short, because a leader that gets no replies may step
  // down.
  const start = async (some: readonly string[], to: NodeId): Promise<void> => {
    const sent = cluster.capture({ from: leader, to, where: carriesOneOf(some.slice(-1)) });
    for (const command of some) {
      await cluster.sleep(ARRIVAL_MS); // keeps the messages in order
      await demands.tryAt(leader, command);
    }
    await cluster.waitUpTo(ANNOUNCED_WITHIN_MS, () => sent.seen.length > 0);
    sent.close();
    await cluster.sleep(SAVED_MS);
  };
  // The leader gets no replies, so nothing is committed yet.
  const sleeper = new Sleeper(stage, leader, late, commands);
  const answers = cluster.hold({ from: other, to: leader, part: "answer" });
  await start(commands.slice(0, -2), other);
  cluster.pause(other);
  cluster.cut(leader, other);
  await start(commands.slice(-2), late);
  await sleeper.refuseHeartbeats();
  cluster.release(answers);
  await cluster.reach(
    "the first two entries are committed",
    () => cluster.server(leader).applied >= last + extra + 2,
    ANNOUNCED_WITHIN_MS,
  );
  await cluster.snapshot(leader);
  const isSent = await sleeper.untilSnapshot();
  await cluster.sleep(ARRIVAL_MS);
  cluster.resume(late);
  await cluster.reach(
    "the paused server acknowledges the last two entries",
    () => cluster.server(leader).applied >= last + extra + 4,
    ANNOUNCED_WITHIN_MS,
  );
  cluster.disconnect(leader);
  cluster.resume(other);
  await demands.agree("set u");
  cluster.heal();
  await demands.agree("set v");
  return isSent;
}

/**
 * Reconnects a server, which gets a snapshot. Its reply reaches the leader only after the leader has taken the next snapshot, and
 * must not be mistaken for a reply to the newer one.
 * @param waitMs how long to wait for the leader to send the next snapshot, which is then lost
 */
export async function lateAnswer(stage: ScenarioContext, leader: NodeId, absent: NodeId, waitMs = 0): Promise<void> {
  const { cluster, demands } = stage;
  cluster.reconnect(absent);
  await untilInstalled(cluster, absent);
  const answers = cluster.hold({ from: absent, to: leader });
  cluster.cut(leader, absent);
  await committed(cluster, leader, await demands.tryAt(leader, cluster.command("set x")), ANNOUNCED_WITHIN_MS);
  await cluster.snapshot(leader);
  const sent = cluster.capture(pieces(stage, leader, absent));
  await cluster.waitUpTo(waitMs, () => sent.seen.length > 0);
  if (waitMs > 0) cluster.mark("the next snapshot is sent and lost", sent.seen.length > 0);
  sent.close();
  await cluster.sleep(ARRIVAL_MS);
  cluster.mend(leader, absent);
  cluster.release(answers);
}
