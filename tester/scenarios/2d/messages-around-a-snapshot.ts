import { reliable, reordering } from "../../net/profile";
import type { Node } from "../../trace/event";
import { burst, fill, PIECE_CHARS, smallAtRest, SNAPSHOT_EVERY, SNAPSHOT_TAKEN_MS, twoSnapshots } from "../compaction";
import { scenario, type ScenarioContext } from "../scenario";
import { committed, untilInstalled } from "../steer";

/** Several pieces, however large a program makes them: the usual sizes are 1 to 4 KB. */
const SNAPSHOT_BYTES = 12_000;

/** Between two repetitions, and how long they go on, ms. */
const EVERY_MS = 4;
const FOR_MS = 200;

/** So long answers are lost, ms: a heartbeat or several. */
const SILENT_MS = [120, 400] as const;

const isPiece = ({ text }: { text: string }): boolean => text.length > PIECE_CHARS;

/** What happens while a snapshot is on its way. */
type Trouble = (stage: ScenarioContext, leader: Node, receiver: Node) => Promise<void>;

/**
 * While a server catches up by a snapshot, what it was sent arrives again and in another order, or the server is cut off
 * or crashes. A snapshot may come in several messages: each piece counts once, in its place, and with the others of the
 * same snapshot (Raft §7, Figure 13).
 */
export default scenario(
  "old messages while a snapshot arrives",
  {
    ...{ points: 10, shows: ["compaction"], servers: 3, network: reliable, quick: 3 },
    ...{ snapshotEvery: SNAPSHOT_EVERY, snapshotBytes: SNAPSHOT_BYTES },
    promises: ["disconnect", "cut", "hold", "delay", "echo", "duplicate", "crash", "restart", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (const trouble of cluster.dice.shuffle([
      repetitions,
      repetitions,
      anotherSnapshot,
      restart,
      withoutSender,
      lostAnswers,
      lostSnapshot,
      lateAnswer,
      restartAfter,
    ])) {
      await demands.agree("before");
      const leader = await demands.leader();
      const absent = cluster.dice.pick(cluster.except(leader));
      cluster.disconnect(absent);
      await burst(context, cluster.dice.int(SNAPSHOT_EVERY, 2 * SNAPSHOT_EVERY));
      await cluster.sleep(SNAPSHOT_TAKEN_MS);
      await trouble(context, leader, absent);
      await demands.agree("caught up");
    }
    await entriesInstead(context);
    await twoSnapshots(context);
    await smallAtRest(context);
  },
);

const repetitions: Trouble = async (stage, leader, absent) => {
  const { cluster } = stage;
  cluster.become({ ...reordering, longPpm: 300_000, longUs: 20_000 });
  const sent = cluster.capture({ from: leader, to: absent, part: "request" });
  cluster.reconnect(absent);
  await cluster.until(() => sent.seen.length > cluster.dice.int(1, 3), FOR_MS);
  const again = cluster.echo([...sent.seen], EVERY_MS, FOR_MS, () => false);
  await Promise.all([again, burst(stage, SNAPSHOT_EVERY)]);
  cluster.become(reliable);
};

/** The receiver is cut off in the middle, and when it is back there is a newer snapshot. */
const anotherSnapshot: Trouble = async (stage, leader, absent) => {
  const { cluster } = stage;
  await inTheMiddle(stage, leader, absent);
  cluster.disconnect(absent);
  await burst(stage, SNAPSHOT_EVERY);
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  cluster.reconnect(absent);
};

/** The receiver has nothing of the snapshot any more, and nobody starts a command that would bring a newer one. */
const restart: Trouble = async (stage, leader, absent) => {
  const { cluster, demands } = stage;
  await inTheMiddle(stage, leader, absent);
  cluster.crash(absent);
  await cluster.restart(absent);
  await demands.applied(cluster.server(leader).applied);
};

/** The sender is gone in the middle: the others must elect, with the one that has a part of the snapshot. */
const withoutSender: Trouble = async (stage, leader, absent) => {
  const { cluster, demands } = stage;
  await inTheMiddle(stage, leader, absent);
  cluster.disconnect(leader);
  await demands.agree("without the sender");
  cluster.reconnect(leader);
};

/**
 * The answers of the one that catches up are lost for a moment, and again while it takes a snapshot of its own. What it is sent
 * after that begins with what it has; it must go on from there, as the others need it now.
 */
const lostAnswers: Trouble = async ({ cluster, demands }, leader, absent) => {
  const third = cluster.except(leader, absent);
  for (const meanwhile of [0, 3, 1]) {
    cluster.cut(absent, leader);
    cluster.reconnect(absent);
    for (let i = 0; i < meanwhile; i++) await demands.tryAt(leader, cluster.command("its answer is lost"));
    await cluster.sleep(cluster.dice.int(...SILENT_MS));
    if (meanwhile > 0) await cluster.snapshot(absent);
    cluster.mend(absent, leader);
    cluster.disconnect(...third);
    await demands.agree("with its help");
    cluster.reconnect(...third);
    await demands.agree("by all");
  }
};

/** The first tries to send the snapshot are lost, while small messages get through. */
const lostSnapshot: Trouble = async ({ cluster }, _, absent) => {
  const pieces = cluster.hold({ to: absent, part: "request", where: isPiece });
  cluster.reconnect(absent);
  await cluster.until(() => pieces.caught.length > 2, SILENT_MS[1]);
  cluster.release(pieces, () => []);
};

/** The leader hears that its snapshot has arrived only after it has made the next one, whose last entry got lost. */
const lateAnswer: Trouble = async ({ cluster, demands }, leader, absent) => {
  cluster.reconnect(absent);
  await untilInstalled(cluster, absent);
  const answers = cluster.hold({ from: absent, to: leader });
  cluster.cut(leader, absent);
  const taken = await demands.tryAt(leader, cluster.command("in the next snapshot"));
  await committed(cluster, leader, taken, FOR_MS);
  await cluster.snapshot(leader);
  cluster.mend(leader, absent);
  cluster.release(answers);
};

/** The receiver restarts from what it has put together, before it makes a snapshot of its own. */
const restartAfter: Trouble = async ({ cluster }, _, absent) => {
  cluster.reconnect(absent);
  await untilInstalled(cluster, absent);
  cluster.crash(absent);
  await cluster.restart(absent);
};

/** Only the sender has made the snapshot, and it is gone in the middle. The next leader sends entries instead. */
async function entriesInstead(stage: ScenarioContext): Promise<void> {
  const { cluster, demands } = stage;
  // Right after a snapshot that all have made, the next one is furthest away.
  await fill(stage, SNAPSHOT_EVERY * Math.ceil((await demands.agree("before")) / SNAPSHOT_EVERY));
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  const leader = await demands.leader();
  const absent = cluster.dice.pick(cluster.except(leader));
  cluster.disconnect(absent);
  await burst(stage, SNAPSHOT_EVERY - 3);
  await cluster.snapshot(leader);
  await withoutSender(stage, leader, absent);
}

async function inTheMiddle({ cluster }: ScenarioContext, leader: Node, absent: Node): Promise<void> {
  const pieces = cluster.count({ from: leader, to: absent, part: "request", where: isPiece });
  const wanted = cluster.dice.int(1, 4);
  cluster.reconnect(absent);
  await cluster.until(() => pieces() >= wanted, FOR_MS);
  await cluster.sleep(cluster.dice.int(0, 2));
}
