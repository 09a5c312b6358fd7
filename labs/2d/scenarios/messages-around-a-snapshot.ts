import {
  reliable,
  reordering,
  scenario,
  SETTLE_MS,
  type Message,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { pickFollower, reboot, sleepBetween, submitMany, untilHeld } from "../../shared/cluster-steps";
import {
  AFTER_A_BURST,
  burst,
  fallsBehind,
  misses,
  pieces,
  smallAtRest,
  SNAPSHOT_EVERY,
  SNAPSHOT_TAKEN_MS,
  snapshots,
  untilInstalled,
  upToASnapshot,
} from "../../shared/compaction";
import {
  answerAfterNextSnapshot,
  crashesAfterSnapshot,
  pieceOfAnOlderSnapshot,
} from "../../shared/goals/snapshots-in-flight";
import { lateAnswer } from "../../shared/late-snapshot";

/** Large enough to need several pieces. Programs that split snapshots usually use pieces of 1 to 4 KB. */
const SNAPSHOT_BYTES = 12_000;

/** How often messages are redelivered, and for how long. */
const EVERY_MS = 4;
const FOR_MS = 200;

/** How long replies are dropped: one or several heartbeats. */
const SILENT_MS = [120, 400] as const;

/** A fault that happens while a snapshot is in flight. */
type Trouble = (context: ScenarioContext, leader: NodeId, receiver: NodeId) => Promise<void>;

/**
 * While a server catches up from a snapshot, its messages are duplicated and reordered, or the server is disconnected
 * or crashes. A program may split a snapshot into several messages. Each piece must then be used once, at the right
 * offset, and only with pieces of the same snapshot (Raft §7, Figure 13).
 */
export default scenario(
  "old messages arrive along with a snapshot",
  {
    plan: "repeat, delay and lose messages, and restart the receiver, while a server catches up from a large snapshot.",
    points: 10,
    goals: ["compaction", answerAfterNextSnapshot, crashesAfterSnapshot, pieceOfAnOlderSnapshot],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    snapshotBytes: SNAPSHOT_BYTES,
    faults: [
      "disconnect",
      "cut",
      "hold",
      "delay",
      "echo",
      "duplicate",
      "pause",
      "crash",
      "restart",
      "snapshot",
      "lose",
    ],
  },
  async (context) => {
    await firstEntryAgain(context);
    const whole = context.cluster.capture({ where: ({ text }) => text.length >= SNAPSHOT_BYTES });
    await playAll(context, [
      repetitions,
      beginningOfAnOlder,
      restart,
      withoutSender,
      lostAnswers,
      losePiece("the first piece is lost three times", pieces, 3),
      losePiece("the last piece is lost", snapshots, 1),
      lateAnswer,
      restartAfter,
    ]);
    whole.close();
    if (whole.seen.length === 0) await playAll(context, [pieceTwice, pieceOfAnOlder, anotherSnapshot, ofAnotherLeader]);
    await entriesBetweenPieces(context);
    await entryAfterTheLastPiece(context);
    await entriesInstead(context);
    await upToASnapshot(context);
    await smallAtRest(context);
  },
);

/** For each trouble, makes a follower need a snapshot. */
async function playAll(context: ScenarioContext, troubles: readonly Trouble[]): Promise<void> {
  const { cluster, demands } = context;
  for (const trouble of cluster.rng.shuffle(troubles)) {
    const [leader, absent] = await pickFollower(context);
    await fallsBehind(context, absent);
    await trouble(context, leader, absent);
    await demands.agree("set b");
  }
}

/** Redelivers the very first entry after every server has compacted it out of its log. */
async function firstEntryAgain(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const first = cluster.capture({ part: "request" });
  await demands.agree("set c");
  first.close();
  await burst(context, SNAPSHOT_EVERY - 2);
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  await cluster.deliverAgain(first.seen, { thenWaitMs: EVERY_MS });
}

const repetitions: Trouble = async (context, leader, absent) => {
  const { cluster } = context;
  cluster.become({ ...reordering, longPpm: 300_000, longUs: 20_000 });
  const sent = cluster.capture({ from: leader, to: absent, part: "request" });
  cluster.reconnect(absent);
  const count = cluster.rng.int(2, 4);
  await cluster.reach("several requests go to the returning server", () => sent.seen.length >= count, SETTLE_MS);
  const again = cluster.deliverAgain([...sent.seen], { everyMs: EVERY_MS, forMs: FOR_MS });
  await Promise.all([again, burst(context, SNAPSHOT_EVERY)]);
  cluster.become(reliable);
};

/** The second piece arrives twice. */
const pieceTwice: Trouble = async (context, leader, absent) => {
  const piece = await secondPiece(context, leader, absent);
  if (piece !== undefined) await context.cluster.deliverAgain([piece], { thenWaitMs: EVERY_MS });
};

/** The receiver is disconnected during the transfer. When it returns, there is a newer snapshot. */
const anotherSnapshot: Trouble = async (context, leader, absent) => {
  await secondPiece(context, leader, absent);
  await misses(context, absent, SNAPSHOT_EVERY);
  context.cluster.reconnect(absent);
};

/**
 * Like `anotherSnapshot`, but a new leader sends the newer snapshot, because in some programs the same leader would
 * finish sending the older one first.
 */
const ofAnotherLeader: Trouble = async (context, leader, absent) => {
  await anotherSnapshot(context, leader, absent);
  context.cluster.disconnect(leader);
  await context.demands.agree("set d");
  context.cluster.reconnect(leader);
};

/** The second piece of a snapshot is delayed, and arrives when the second piece of a newer one is due. */
const pieceOfAnOlder: Trouble = async (context, leader, absent) => {
  const older = await secondPiece(context, leader, absent);
  if (older === undefined) return;
  await misses(context, absent, SNAPSHOT_EVERY);
  await secondPiece(context, leader, absent);
  await context.cluster.deliverAgain([older], { thenWaitMs: EVERY_MS });
};

/** The first piece of a snapshot is delayed, and arrives right after the first piece of a newer one. */
const beginningOfAnOlder: Trouble = async (context, leader, absent) => {
  const { cluster } = context;
  const delayed = cluster.hold(pieces(context, leader, absent));
  cluster.reconnect(absent);
  await untilHeld(cluster, "a first piece is held", delayed, SETTLE_MS);
  const older = delayed.caught.slice(0, 1);
  delayed.drop();
  await misses(context, absent, SNAPSHOT_EVERY);
  await secondPiece(context, leader, absent);
  await cluster.deliverAgain(older, { thenWaitMs: EVERY_MS });
};

/**
 * The receiver restarts and loses the pieces that it had. No new command is submitted, so there is no newer snapshot.
 */
const restart: Trouble = async (context, leader, absent) => {
  const { cluster, demands } = context;
  await secondPiece(context, leader, absent);
  await reboot(cluster, absent);
  await demands.applied(cluster.server(leader).applied);
};

/**
 * The sender is disconnected during the transfer. The next election needs the receiver, which has only some of the
 * pieces.
 */
const withoutSender: Trouble = async (context, leader, absent) => {
  const { cluster, demands } = context;
  await secondPiece(context, leader, absent);
  cluster.disconnect(leader);
  await demands.agree("set e");
  cluster.reconnect(leader);
};

/**
 * The receiver's replies are lost, first during the transfer and later while it takes its own snapshot. The leader then
 * resends data that the receiver already has. Replication must still make progress, because the leader needs the
 * receiver for a majority.
 */
const lostAnswers: Trouble = async (context, leader, absent) => {
  const { cluster, demands } = context;
  const third = cluster.except(leader, absent);
  for (const meanwhile of [0, 3, 1]) {
    cluster.cut(absent, leader);
    cluster.reconnect(absent);
    await submitMany(context, leader, "set f", meanwhile);
    await sleepBetween(cluster, ...SILENT_MS);
    if (meanwhile > 0) await cluster.snapshot(absent);
    cluster.mend(absent, leader);
    cluster.disconnect(...third);
    await demands.agree("set g");
    cluster.reconnect(...third);
    await demands.agree("set h");
  }
};

/** Drops `tries` attempts to send the first or the last piece. Other messages get through. */
function losePiece(mark: string, which: typeof pieces, tries: number): Trouble {
  return async (context, leader, absent) => {
    const { cluster } = context;
    cluster.reconnect(absent);
    for (let i = 0; i < tries; i++) {
      const hold = cluster.hold(which(context, leader, absent));
      await untilHeld(cluster, mark, hold, SETTLE_MS);
      hold.drop();
    }
  };
}

/** The receiver restarts from the snapshot that it has assembled, before it takes one of its own. */
const restartAfter: Trouble = async ({ cluster }, _, absent) => {
  cluster.reconnect(absent);
  await untilInstalled(cluster, absent);
  await reboot(cluster, absent);
};

/**
 * Only the leader has taken the snapshot, and it is disconnected during the transfer. The next leader sends entries
 * instead.
 */
async function entriesInstead(context: ScenarioContext): Promise<void> {
  const { leader, absent } = await afterASnapshot(context);
  await misses(context, absent, SNAPSHOT_EVERY - 3);
  await context.cluster.snapshot(leader);
  await withoutSender(context, leader, absent);
}

/**
 * Delayed entries arrive between two pieces. The receiver applies more than the snapshot covers, and no longer needs
 * it.
 */
async function entriesBetweenPieces(context: ScenarioContext): Promise<void> {
  const { missed } = await snapshotAheadOfEntries(context);
  await context.cluster.deliverAgain(missed, { thenWaitMs: EVERY_MS });
}

/**
 * The entry after the snapshot is delayed. It arrives right after the last piece, while the receiver may still be
 * saving.
 */
async function entryAfterTheLastPiece(context: ScenarioContext): Promise<void> {
  const { cluster } = context;
  const { absent, missed, covered } = await snapshotAheadOfEntries(context);
  const last = missed.filter(({ text }) => text.includes(AFTER_A_BURST)).slice(0, 1);
  await cluster.deliverAgain(last, {
    everyMs: 1,
    forMs: FOR_MS,
    until: () => cluster.server(absent).applied >= covered,
  });
}

/**
 * A server misses a few entries, and a snapshot covers all but the last. Returns when the snapshot's second piece is in
 * flight.
 */
async function snapshotAheadOfEntries(
  context: ScenarioContext,
): Promise<{ absent: NodeId; missed: readonly Message[]; covered: number }> {
  const { cluster } = context;
  const { leader, absent } = await afterASnapshot(context);
  const entries = cluster.capture({ from: leader, to: absent, part: "request" });
  const covered = (await misses(context, absent, SNAPSHOT_EVERY - 3)) - 1;
  entries.close();
  await cluster.snapshot(leader, covered);
  await secondPiece(context, leader, absent);
  return { absent, missed: entries.seen, covered };
}

/**
 * Waits until all servers have just taken a snapshot, so that the next one is as far off as possible. Then picks a
 * follower.
 */
async function afterASnapshot(context: ScenarioContext): Promise<{ leader: NodeId; absent: NodeId }> {
  const { cluster, demands } = context;
  await upToASnapshot(context);
  const leader = await demands.leader();
  return { leader, absent: cluster.rng.pick(cluster.except(leader)) };
}

/**
 * Reconnects a server, and waits until it is sent a second piece. Returns that piece, or `undefined` if none is sent.
 */
async function secondPiece(context: ScenarioContext, leader: NodeId, absent: NodeId): Promise<Message | undefined> {
  const { cluster } = context;
  const sent = cluster.capture(pieces(context, leader, absent));
  cluster.reconnect(absent);
  const { applied } = cluster.server(leader);
  const isOver = (): boolean => sent.seen.length > 1 || cluster.server(absent).applied >= applied;
  await cluster.reach("a second piece is sent, or the server catches up", isOver, SETTLE_MS);
  sent.close();
  return sent.seen.at(1);
}
