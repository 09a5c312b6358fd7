/** Steers snapshots, and the answers to them, to arrive late. */
import { ARRIVAL_MS, committed, SAVED_MS, type Message, type NodeId, type ScenarioContext } from "raftlab/kit";
import { fill, pieces, SNAPSHOT_EVERY, SNAPSHOT_TAKEN_MS, snapshots, twoSnapshots, untilInstalled } from "./compaction";

/** A command is committed within this time over healthy links: two slow heartbeats, and slack. */
const COMMIT_WITHIN_MS = 1_500;

/** A leader announces a commit within this time: a slow heartbeat, and slack. */
const TOLD_WITHIN_MS = 300;

/** A leader that gathers commands has sent them by then, ms. */
const SENT_WITHIN_MS = 12;

/** What the receiver of a late snapshot knows of the entries that the snapshot covers. */
export type Knowledge = "stored" | "committed";

/**
 * Steers a snapshot to a server that has acknowledged later entries, which are committed with that acknowledgement.
 * Then the sender goes away, and the next leader must have those entries.
 * @param covered "committed" if the receiver has also just heard that the snapshot's entries are committed
 */
export async function lateSnapshot(stage: ScenarioContext, covered: Knowledge): Promise<void> {
  // A log may keep some entries before its snapshot: then only the second one is sent.
  for (const snapshots of [1, 2]) await sendLate(stage, covered, snapshots);
  await twoSnapshots(stage);
}

/** @param count how many snapshots fall due while the entries are on their way */
async function sendLate(stage: ScenarioContext, covered: Knowledge, count: number): Promise<void> {
  const { cluster, demands } = stage;
  let last = await demands.agree("filling");
  while (last % SNAPSHOT_EVERY < SNAPSHOT_EVERY - 3) last = await demands.agree("filling");
  const within = count * SNAPSHOT_EVERY - (last % SNAPSHOT_EVERY);
  const leader = await demands.leader();
  const [late, other] = cluster.dice.shuffle(cluster.except(leader));

  // Entries around a snapshot are on their way to one server; the other gets those that it covers.
  const commands = Array.from({ length: within + 2 }, () => cluster.command("around it"));
  const toLate = { from: leader, to: late, part: "request" } as const;
  const entries = cluster.hold({ ...toLate, where: carriesOneOf(commands) });
  const after = cluster.hold({ ...toLate, to: other, where: carriesOneOf(commands.slice(within)) });
  const snapshot = cluster.hold(snapshots(stage, leader, late));
  const answers = cluster.hold({ from: other, to: leader });
  for (const [i, command] of commands.entries()) {
    if (i <= within) await cluster.sleep(i < within ? ARRIVAL_MS : SENT_WITHIN_MS); // none overtakes another
    await demands.tryAt(leader, command);
  }
  // All are on their way before the first is committed.
  await cluster.sleep(SENT_WITHIN_MS);
  const startedUs = cluster.nowUs;
  cluster.release(answers);
  await cluster.reach("a snapshot is held behind entries", () => snapshot.caught.length > 0, COMMIT_WITHIN_MS);
  await cluster.sleep(covered === "committed" ? TOLD_WITHIN_MS : SNAPSHOT_TAKEN_MS);
  cluster.disconnect(other);
  cluster.release(after);

  // Now the entries arrive, and right after them the snapshot.
  const arriving = ({ sentAtUs }: Message): boolean => covered === "committed" || sentAtUs <= startedUs;
  cluster.release(entries, (caught) => caught.filter(arriving).sort((a, b) => a.call - b.call));
  await cluster.sleep(0.1);
  cluster.release(snapshot);
  // Nothing repairs its log after that.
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
  await demands.agree("without the leader");
  cluster.heal();
  await demands.agree("by all");
}

/**
 * Steers a snapshot to a server that has applied more than it covers, and whose own snapshot covers less. The server
 * has nothing to take from it (Raft §7). It is paused meanwhile, and gets the entries before the snapshot.
 */
export async function overtakenSnapshot(stage: ScenarioContext): Promise<void> {
  const { cluster, demands } = stage;
  const last = await fill(stage, SNAPSHOT_EVERY + 1);
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  const leader = await demands.leader();
  const late = cluster.dice.pick(cluster.except(leader));
  cluster.pause(late);
  const end = last + cluster.dice.int(3, 5);
  for (let index = last; index < end; index++) await demands.tryAt(leader, cluster.command("before the snapshot"));
  await cluster.reach(
    "the leader commits without the paused server",
    () => cluster.server(leader).applied >= end,
    COMMIT_WITHIN_MS,
  );
  await cluster.sleep(TOLD_WITHIN_MS);
  const sent = cluster.capture(snapshots(stage, leader, late));
  await cluster.snapshot(leader, cluster.dice.int(last + 1, end - 1));
  await cluster.reach(
    "a snapshot follows the entries to the paused server",
    () => sent.seen.length > 0,
    TOLD_WITHIN_MS,
  );
  await cluster.sleep(TOLD_WITHIN_MS);
  cluster.resume(late);
  await demands.agree("by all");
}

/**
 * The same as {@link lateSnapshot} with "stored", for servers that send entries with their heartbeats alone: the others
 * stand still until all is on its way.
 */
export async function snapshotBehindEntries(stage: ScenarioContext): Promise<void> {
  const { cluster, demands } = stage;
  const last = await fill(stage, 1);
  const leader = await demands.leader();
  const [late, other] = cluster.dice.shuffle(cluster.except(leader));
  const start = async (): Promise<void> => {
    for (let i = 0; i < 2; i++) await demands.tryAt(leader, cluster.command("around it"));
    await cluster.sleep(TOLD_WITHIN_MS);
  };
  // Nothing is committed yet: the leader isn't answered.
  cluster.pause(late);
  const answers = cluster.hold({ from: other, to: leader, part: "answer" });
  await start();
  cluster.pause(other);
  cluster.cut(leader, other);
  await start();
  cluster.release(answers);
  await cluster.reach(
    "the first two entries are committed",
    () => cluster.server(leader).applied >= last + 2,
    TOLD_WITHIN_MS,
  );
  const sent = cluster.capture(snapshots(stage, leader, late));
  await cluster.snapshot(leader);
  await cluster.reach(
    "a snapshot follows the heartbeats to the paused server",
    () => sent.seen.length > 0,
    TOLD_WITHIN_MS,
  );
  await cluster.sleep(ARRIVAL_MS);
  cluster.resume(late);
  await cluster.reach(
    "the paused server acknowledges the last two entries",
    () => cluster.server(leader).applied >= last + 4,
    TOLD_WITHIN_MS,
  );
  cluster.disconnect(leader);
  cluster.resume(other);
  await demands.agree("without the leader");
  cluster.heal();
  await demands.agree("by all");
}

/**
 * A server comes back and gets a snapshot. Its leader gets the answer only after it has made the next snapshot. The
 * answer confirms only the first one.
 * @param waitMs how long to wait for the leader to send the next snapshot, which doesn't arrive
 */
export async function lateAnswer(stage: ScenarioContext, leader: NodeId, absent: NodeId, waitMs = 0): Promise<void> {
  const { cluster, demands } = stage;
  cluster.reconnect(absent);
  await untilInstalled(cluster, absent);
  const answers = cluster.hold({ from: absent, to: leader });
  cluster.cut(leader, absent);
  await committed(
    cluster,
    leader,
    await demands.tryAt(leader, cluster.command("in the next snapshot")),
    TOLD_WITHIN_MS,
  );
  await cluster.snapshot(leader);
  const sent = cluster.capture(pieces(stage, leader, absent));
  await cluster.waitUpTo(waitMs, () => sent.seen.length > 0);
  if (waitMs > 0) cluster.mark("the next snapshot is sent in vain", sent.seen.length > 0);
  sent.close();
  await cluster.sleep(ARRIVAL_MS);
  cluster.mend(leader, absent);
  cluster.release(answers);
}

function carriesOneOf(some: readonly string[]): (message: Message) => boolean {
  return ({ text }) => some.some((command) => text.includes(command));
}
