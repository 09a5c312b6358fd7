import {
  scenario,
  type Clerk,
  type Cluster,
  type Goal,
  type Hold,
  type Message,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { pickFollower, untilHeld } from "../../shared/cluster-steps";
import { releasedMessages } from "../../shared/goals/history";
import {
  atDeposedLeader,
  atLeader,
  isRead,
  lacksAWrite,
  lastWriteBefore,
  requestGoal,
} from "../../shared/goals/requests";
import { USUAL_HEARTBEAT_MS } from "../../shared/messages";
import { answeredAt, readAt } from "../../shared/reads";

/** Time for the leader's next heartbeat, even in a slow program. */
const HEARTBEAT_WITHIN_MS = 1_200;

/** The longest read lease that the test waits out. */
const LEASE_MS = 1_000;

/** Time from a client's request until the servers send their next messages. */
const ASKING_MS = 5;

/** How long a client may take to find the leader when no other server is reachable. */
const FOUND_WITHIN_MS = 2_000;

/** Time for a client to try each of three servers. */
const ASKED_WITHIN_MS = 600;

/** One writer and two readers. `early` reads before the write is acknowledged, and `late` reads after. */
interface Clerks {
  writer: Clerk;
  early: Clerk;
  late: Clerk;
}

/** Performs the write and the two reads. Both reads go to a follower that gets no entries. */
type Lag = (cluster: Cluster, leader: NodeId, laggard: NodeId, clerks: Clerks) => Promise<void>;

const FOLLOWER_READS = "a follower answers a read";

const lateReplyDuringRead = requestGoal(
  "a deposed leader gets a read, and then a reply from before the latest write",
  isRead,
  atLeader,
  lacksAWrite,
  ({ to, n, done, operation }, run) =>
    releasedMessages(run).some(
      (late) => late.to === to && n < late.n && late.n < done && late.sent.n < lastWriteBefore(run, operation.n)!.n,
    ),
);

const readAtLaggard: Goal = {
  ...requestGoal(
    "a read reaches a follower while the entry of a completed write is held",
    isRead,
    lacksAWrite,
    (request, run) => !atDeposedLeader(request, run),
    ({ to, n }, run) =>
      releasedMessages(run).some((late) => late.to === to && late.sender.isLeader && late.sent.n < n && n < late.n),
  ),
  appliesTo: ({ marks }) => marks.some(({ name, reached }) => name === FOLLOWER_READS && reached > 0),
};

/**
 * While a client reads, a follower's replies to the leader are held. The leader is partitioned, and a new leader
 * accepts a write. Then the old leader gets a new read, a duplicate of the earlier one, and the held replies. Those
 * replies were sent before the write, so they don't prove that it is still leader (Raft §8). This matters for services
 * that serve reads without a log entry. Finally, clients read from a follower that is missing a write.
 */
export default scenario(
  "late acknowledgments during a read",
  {
    plan: "send reads to a replaced leader along with its followers' delayed replies, and then to a lagging server.",
    points: 5,
    goals: ["failover", lateReplyDuringRead, readAtLaggard],
    servers: 3,
    faults: ["partition", "cut", "hold", "echo", "duplicate"],
  },
  async (context) => {
    const [reader, second, writer] = await context.clients.several(3);
    for (const followers of [1, 2]) {
      const hasLed = await atAnOldLeader(context, writer, [reader, second], { followers, isPaused: false });
      if (!hasLed) await atAnOldLeader(context, writer, [reader, second], { followers, isPaused: true });
    }
    for (const lag of [slowToConfirm, slowToAnswer])
      await atALaggard(context, { writer, early: reader, late: second }, lag);
  },
);

interface Round {
  /**
   * How many followers have their replies held. If both do, the first read is still pending when the second arrives.
   */
  followers: number;
  /** Whether the old leader is paused until the read and the replies arrive, so that it can't step down on its own. */
  isPaused: boolean;
}

/** Returns whether the old leader still considered itself leader when the replies arrived. */
async function atAnOldLeader(
  context: ScenarioContext,
  writer: Clerk,
  readers: readonly Clerk[],
  { followers, isPaused }: Round,
): Promise<boolean> {
  const { cluster, demands, clients } = context;
  await clients.put(writer, "x", cluster.command("a"));
  for (const reader of readers) await clients.get(reader, "x");
  const old = await demands.leader();
  const others = cluster.except(old);
  const { answers, reads } = await duringARead(context, old, readers, cluster.rng.sample(others, followers));
  const cutAtUs = cluster.nowUs;

  cluster.partition([old, ...readers.map(({ id }) => id)], [...others, writer.id]);
  if (isPaused) cluster.pause(old);
  await demands.leader();
  await clients.put(writer, "x", cluster.command("b"));

  // The old leader gets the held replies, but no news of the new term. One read arrives before those replies, and one
  // after.
  cluster.heal();
  for (const other of others) for (const id of [old, ...readers.map(({ id }) => id)]) cluster.cut(id, other);
  const news = cluster.hold({ from: others, to: old, where: ({ sentAtUs }) => sentAtUs > cutAtUs });
  const read = (): void => void readers.find(({ open }) => open === undefined)?.get("x");
  read();
  const asked = cluster.capture({ from: old, to: others, part: "request" });
  await cluster.sleep(ASKING_MS);
  // Some leaders delay a read until their next heartbeat.
  await cluster.waitUpTo(USUAL_HEARTBEAT_MS, () => asked.seen.length > 0);
  if (reads.length > 0) await cluster.deliverAgain(reads, { thenWaitMs: ASKING_MS });
  const { isLeader } = cluster.server(old);
  cluster.release(answers);
  read();
  await cluster.sleep(ASKING_MS);
  if (isPaused) cluster.resume(old);
  await cluster.sleep(2 * ASKING_MS);

  cluster.release(news);
  cluster.heal();
  await clients.answered(...readers);
  await clients.get(readers[0], "x");
  return isLeader;
}

/**
 * Each client reads from the leader. Then the first one reads again, while the replies of the `late` followers are
 * held. If the read completes although all replies are held, the leader has a lease, and the client keeps reading until
 * the lease expires.
 */
async function duringARead(
  { cluster }: ScenarioContext,
  leader: NodeId,
  clerks: readonly Clerk[],
  late: readonly NodeId[],
): Promise<{ answers: Hold; reads: readonly Message[] }> {
  for (const clerk of clerks) await answeredAt(cluster, leader, clerk, FOUND_WITHIN_MS);
  const [first] = clerks;
  const earlier: Hold[] = [];
  for (const endMs = cluster.nowMs + LEASE_MS; ;) {
    const answers = cluster.hold({ from: late, to: leader, part: "answer" });
    const reads = cluster.capture({ from: first.id, to: leader, part: "request" });
    // With all replies held, the read can't complete. Don't wait long in that case, or the leader may step down.
    await readAt(cluster, leader, first, late.length === 1 ? FOUND_WITHIN_MS : 4 * ASKING_MS);
    await untilHeld(cluster, "a reply to the leader is held", answers, HEARTBEAT_WITHIN_MS);
    answers.close();
    reads.close();
    if (late.length === 1 || first.open !== undefined || cluster.nowMs > endMs) {
      for (const hold of earlier) cluster.release(hold);
      if (earlier.length > 0) await cluster.sleep(1);
      return { answers, reads: reads.seen };
    }
    earlier.push(answers);
  }
}

/**
 * A follower gets no entries, but can still send requests to its leader. One client reads from it before a write is
 * acknowledged, and another after. A follower may serve reads, but the second read must see that write (Ongaro's thesis
 * §6.4).
 */
async function atALaggard(context: ScenarioContext, clerks: Clerks, lag: Lag): Promise<void> {
  const { cluster, clients } = context;
  const { writer, early, late } = clerks;
  await clients.put(writer, "x", cluster.command("v"));
  const [leader, laggard] = await pickFollower(context);
  await Promise.all([early, late].map((clerk) => readAt(cluster, laggard, clerk, ASKED_WITHIN_MS)));
  if (cluster.mark(FOLLOWER_READS, early.open === undefined)) {
    const entries = cluster.hold({ from: leader, to: laggard, part: "request" });
    await lag(cluster, leader, laggard, clerks);
    await cluster.waitUpTo(FOUND_WITHIN_MS, () => late.open === undefined);
    cluster.release(entries);
  }
  cluster.heal();
  await clients.answered();
}

/**
 * The follower has asked the leader about the first read. The leader can't reply until a majority confirms its
 * leadership.
 */
const slowToConfirm: Lag = async (cluster, leader, laggard, { writer, early, late }) => {
  const other = cluster.except(leader, laggard);
  const ofTheWrite = cluster.hold({ from: other, to: leader });
  void writer.put("x", cluster.command("w"));
  await cluster.sleep(2 * ASKING_MS);
  ofTheWrite.close();
  const { nowUs } = cluster;
  const ofTheReads = cluster.hold({ from: other, to: leader, where: ({ sentAtUs }) => sentAtUs > nowUs });
  await readAt(cluster, laggard, early, ASKING_MS);
  cluster.release(ofTheWrite);
  await cluster.reach(
    "the write completes while a read waits at the leader",
    () => writer.open === undefined,
    2 * ASKING_MS,
  );
  await cluster.sleep(1);
  await readAt(cluster, laggard, late, ASKING_MS);
  cluster.release(ofTheReads);
};

/**
 * The follower has asked the leader about the first read. The reply is slow, and the reply about the second read
 * overtakes it.
 */
const slowToAnswer: Lag = async (cluster, leader, laggard, { writer, early, late }) => {
  const answers = cluster.hold({ from: leader, to: laggard, part: "reply" });
  await readAt(cluster, laggard, early, 2 * ASKING_MS);
  void writer.put("x", cluster.command("w"));
  await cluster.reach(
    "the write completes while the reply to a read is held",
    () => writer.open === undefined,
    ASKED_WITHIN_MS,
  );
  await cluster.sleep(1);
  await readAt(cluster, laggard, late, ASKING_MS);
  cluster.release(answers, (caught) => caught.toReversed());
};
