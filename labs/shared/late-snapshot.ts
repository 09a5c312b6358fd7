/** Steps that delay snapshots and the replies to them. */
import {
  ARRIVAL_MS,
  committed,
  hasReached,
  SAVED_MS,
  SETTLE_MS,
  type Cluster,
  type Message,
  type NodeId,
  type ScenarioContext,
  type Selector,
} from "raftlab/kit";
import { drawRoles, healAndAgree, makeCommands, pickFollower, submit, untilApplied, untilHeld } from "./cluster-steps";
import { BEYOND_A_TAIL, fill, pieces, SNAPSHOT_EVERY, SNAPSHOT_TAKEN_MS, snapshots, upToASnapshot } from "./compaction";
import { snapshotOfAppliedEntries, snapshotOfStoredEntries } from "./goals/snapshots-in-flight";
import { ANNOUNCED_WITHIN_MS, carriesOneOf } from "./messages";
import { Sleeper } from "./sleeper";

/** Time to commit a command on healthy links: two slow heartbeats, with some slack. */
const COMMIT_WITHIN_MS = 1_500;

/** Time for a leader that batches commands to send them. */
const SENT_WITHIN_MS = 12;

/**
 * Whether the receiver of a late snapshot has merely stored the covered entries, or also knows that they are committed.
 */
export type Knowledge = "stored" | "committed";

/**
 * Delivers a snapshot to a server that has already acknowledged later entries, and is part of the bare majority that
 * stores them. Then disconnects the sender. The next leader must have those entries.
 *
 * @param covered "committed" if the receiver has also just learned that the snapshot's entries are committed
 */
export async function lateSnapshot(context: ScenarioContext, covered: Knowledge): Promise<void> {
  // Try with one snapshot and with two, because a program that keeps some covered entries sends a snapshot only after
  // the second.
  for (const snapshots of [1, 2]) await sendLate(context, covered, snapshots);
  const wanted = covered === "stored" ? snapshotOfStoredEntries : snapshotOfAppliedEntries;
  for (const extra of [SNAPSHOT_EVERY / 2, BEYOND_A_TAIL])
    if (!hasReached(context.cluster, wanted)) await lostEntriesArrive(context, covered, extra);
  await upToASnapshot(context, SNAPSHOT_EVERY);
}

/** @param count the number of snapshots that come due while the entries are in flight */
async function sendLate(context: ScenarioContext, covered: Knowledge, count: number): Promise<void> {
  const { cluster, demands } = context;
  let last = await demands.agree("set s");
  while (last % SNAPSHOT_EVERY < SNAPSHOT_EVERY - 3) last = await demands.agree("set s");
  const within = count * SNAPSHOT_EVERY - (last % SNAPSHOT_EVERY);
  const [leader, late, other] = await drawRoles(context);

  // Submit commands up to the index of a snapshot, and two beyond it. Hold all of them on their way to `late`, and the
  // last two on their way to `other`.
  const commands = makeCommands(cluster, "set t", within + 2);
  const toLate = { from: leader, to: late, part: "request" } as const;
  const entries = cluster.hold({ ...toLate, where: carriesOneOf(commands) });
  const after = cluster.hold({ ...toLate, to: other, where: carriesOneOf(commands.slice(within)) });
  const snapshot = cluster.hold(snapshots(context, leader, late));
  const answers = cluster.hold({ from: other, to: leader });
  for (const [i, command] of commands.entries()) {
    if (i <= within) await cluster.sleep(i < within ? ARRIVAL_MS : SENT_WITHIN_MS); // keeps the messages in order
    await demands.tryAt(leader, command);
  }
  // Let the leader send all the entries before the replies are released and it commits the first one.
  await cluster.sleep(SENT_WITHIN_MS);
  const startedUs = cluster.nowUs;
  cluster.release(answers);
  await untilHeld(cluster, "a snapshot is held behind entries", snapshot, COMMIT_WITHIN_MS);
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
  await untilApplied(cluster, "the late server acknowledges the entries", leader, last + commands.length, SAVED_MS);
  cluster.disconnect(leader);
  cluster.release(repairs);
  cluster.reconnect(other);
  await demands.agree("set u");
  await healAndAgree(context, "set v");
}

/**
 * The way for a leader that sends no snapshot while its entries await a reply. The calls with the entries fail, so the
 * leader sends its snapshot. Copies of those calls then arrive just before it.
 *
 * @param extra the number of additional entries that the snapshot covers
 */
async function lostEntriesArrive(context: ScenarioContext, covered: Knowledge, extra: number): Promise<void> {
  const { cluster, demands } = context;
  const last = await upToASnapshot(context);
  const [leader, late, other] = await drawRoles(context);
  const commands = makeCommands(cluster, "set t", extra + 4);
  const toLate = { from: leader, to: late, part: "request" } as const;
  const entries = { ...toLate, where: carriesOneOf(commands) };
  const sent = cluster.capture(toLate);
  const answers = cluster.hold({ from: other, to: leader });
  for (const command of commands) await demands.tryAt(leader, command);
  await loseUntil(cluster, entries, () => sent.seen.some(carriesOneOf(commands.slice(-1))));
  if (covered === "stored") sent.close();
  cluster.release(answers);
  await loseUntil(cluster, entries, () => cluster.server(leader).applied >= last + commands.length);
  const { length } = sent.seen;
  if (covered === "committed") await loseUntil(cluster, entries, () => sent.seen.slice(length).some(entries.where));
  sent.close();

  const isPiece = pieces(context).where!;
  const snapshot = cluster.hold({ ...toLate, where: (message) => !entries.where(message) && isPiece(message) });
  await cluster.snapshot(leader, last + commands.length - 2);
  await loseUntil(cluster, entries, () => snapshot.caught.length > 0);
  await cluster.deliverAgain(sent.seen, { thenWaitMs: SENT_WITHIN_MS });
  cluster.release(snapshot);
  await demands.agree("set v");
}

/** Makes the selected calls fail until a condition holds, or until the time for a commit is up. */
async function loseUntil(cluster: Cluster, calls: Selector, isOver: () => boolean): Promise<void> {
  const endMs = cluster.nowMs + COMMIT_WITHIN_MS;
  while (!isOver() && cluster.nowMs < endMs) {
    const hold = cluster.hold(calls);
    await cluster.waitUpTo(SENT_WITHIN_MS, isOver);
    hold.drop();
  }
}

/**
 * Delivers a snapshot to a server that has already applied past it, although the server's own snapshot is older. The
 * server needs nothing from the new snapshot (Raft §7). It is paused during the setup, and gets the entries before it
 * gets the snapshot.
 */
export async function overtakenSnapshot(context: ScenarioContext): Promise<void> {
  const isSent = (await overtake(context, 0)) || (await overtake(context, BEYOND_A_TAIL));
  context.cluster.mark("a snapshot follows the entries to the paused server", isSent);
}

/**
 * Returns whether the leader sent a snapshot.
 *
 * @param extra the number of additional entries that the paused server misses
 */
async function overtake(context: ScenarioContext, extra: number): Promise<boolean> {
  const { cluster, demands } = context;
  const last = await fill(context, SNAPSHOT_EVERY + 1);
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  const [leader, late] = await pickFollower(context);
  const commands = makeCommands(cluster, "set w", extra + cluster.rng.int(3, 5));
  const end = last + commands.length;
  const sleeper = new Sleeper(context, leader, late, commands);
  for (const command of commands) await demands.tryAt(leader, command);
  await untilApplied(cluster, "the leader commits without the paused server", leader, end, COMMIT_WITHIN_MS);
  await sleeper.refuseHeartbeats();
  await cluster.sleep(ANNOUNCED_WITHIN_MS);
  // A leader may back up only one entry per rejection, which is too slow if the server missed many. In that case,
  // compact the leader's whole log, so that it has to send the snapshot at once.
  await cluster.snapshot(leader, extra > 0 ? end : cluster.rng.int(last + 1, end - 1));
  const isSent = await sleeper.untilSnapshot();
  await cluster.sleep(ANNOUNCED_WITHIN_MS);
  cluster.resume(late);
  await demands.agree("set v");
  return isSent;
}

/**
 * Like {@link lateSnapshot} with "stored", but for programs that send entries only with heartbeats. The followers are
 * paused until all messages have been sent.
 */
export async function snapshotBehindEntries(context: ScenarioContext): Promise<void> {
  const isSent = (await sendBehind(context, 0)) || (await sendBehind(context, BEYOND_A_TAIL));
  context.cluster.mark("a snapshot follows the heartbeats to the paused server", isSent);
}

/**
 * Returns whether the leader sent a snapshot.
 *
 * @param extra the number of additional entries that the snapshot covers
 */
async function sendBehind(context: ScenarioContext, extra: number): Promise<boolean> {
  const { cluster, demands } = context;
  const last = await fill(context, 1);
  const [leader, late, other] = await drawRoles(context);
  const commands = makeCommands(cluster, "set t", extra + 4);
  // Submits commands, and waits for the leader to send them. The wait is short, because a leader that gets no replies
  // may step down.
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
  const sleeper = new Sleeper(context, leader, late, commands);
  const answers = cluster.hold({ from: other, to: leader, part: "answer" });
  await start(commands.slice(0, -2), other);
  cluster.pause(other);
  cluster.cut(leader, other);
  await start(commands.slice(-2), late);
  await sleeper.refuseHeartbeats();
  cluster.release(answers);
  await untilApplied(cluster, "the first two entries are committed", leader, last + extra + 2, ANNOUNCED_WITHIN_MS);
  await cluster.snapshot(leader);
  const isSent = await sleeper.untilSnapshot();
  await cluster.sleep(ARRIVAL_MS);
  cluster.resume(late);
  await untilApplied(
    cluster,
    "the paused server acknowledges the last two entries",
    leader,
    last + extra + 4,
    ANNOUNCED_WITHIN_MS,
  );
  cluster.disconnect(leader);
  cluster.resume(other);
  await demands.agree("set u");
  await healAndAgree(context, "set v");
  return isSent;
}

/**
 * Reconnects a server, which gets a snapshot. Its reply reaches the leader only after the leader has taken the next
 * snapshot, and must not be mistaken for a reply to the newer one.
 *
 * @param waitMs how long to wait for the leader to send the next snapshot, which is then lost
 */
export async function lateAnswer(context: ScenarioContext, leader: NodeId, absent: NodeId, waitMs = 0): Promise<void> {
  const { cluster } = context;
  cluster.reconnect(absent);
  // A program may deliver the snapshot to its service before it saves it, or only after it has replied.
  const server = cluster.server(absent);
  const { restored } = server;
  const { snapshot } = server.disk;
  const isInstalled = (): boolean => server.restored > restored;
  await cluster.reach(
    "the lagging server accepts a snapshot",
    () => isInstalled() || server.disk.snapshot !== snapshot,
    SETTLE_MS,
  );
  const answers = cluster.hold({ from: absent, to: leader });
  cluster.cut(leader, absent);
  // Pause the server once it has replied, so that it doesn't start an election.
  await cluster.waitUpTo(SAVED_MS, () => answers.caught.length > 0 && isInstalled());
  cluster.pause(absent);
  const taken = await submit(context, leader, "set x");
  await committed(cluster, leader, taken, ANNOUNCED_WITHIN_MS);
  await cluster.snapshot(leader);
  const sent = cluster.capture(pieces(context, leader, absent));
  await cluster.waitUpTo(waitMs, () => sent.seen.length > 0);
  if (waitMs > 0) cluster.mark("the next snapshot is sent and lost", sent.seen.length > 0);
  sent.close();
  await cluster.sleep(ARRIVAL_MS);
  cluster.mend(leader, absent);
  cluster.release(answers);
  await cluster.sleep(ARRIVAL_MS);
  const heard = cluster.capture({ from: leader, to: absent });
  await cluster.waitUpTo(ANNOUNCED_WITHIN_MS, () => heard.seen.length > 0);
  heard.close();
  await cluster.sleep(ARRIVAL_MS);
  cluster.resume(absent);
}
