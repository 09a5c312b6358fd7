import { ELECTION_GRACE_MS, scenario, type Clerk, type ScenarioContext } from "raftlab/kit";
import { sleepBetween, untilSeen } from "../../shared/cluster-steps";
import { atDeposedLeader, atLeader, isRead, lacksAWrite, requestGoal } from "../../shared/goals/requests";

/** Time for a client to try every server. */
const ASKED_WITHIN_MS = 1_500;

/** How long the test waits to confirm that a client gets no reply. */
const UNANSWERED_MS = 1_500;

const readWhileRunning = requestGoal(
  "a read reaches a deposed leader that has missed a write",
  isRead,
  ({ arrived, n }) => arrived.n === n,
  atDeposedLeader,
  lacksAWrite,
);

const readWhilePaused = requestGoal(
  "a read waits for a paused leader that has missed a write",
  isRead,
  ({ arrived, n }) => arrived.n < n,
  atLeader,
  lacksAWrite,
);

const DATA = {
  plan: "partition the leader away with one client, write under a new leader, and then let that client read.",
  points: 3,
  goals: ["failover", readWhileRunning, readWhilePaused],
  servers: 5,
  faults: ["partition", "pause"],
} as const;

/**
 * A leader is deposed without knowing it. In one round it is partitioned, and in the other it is also paused. A client
 * on its side of the partition reads, and must not get the old value (Raft §8). A client that can reach all servers
 * must find the new leader.
 */
export default scenario("a read from a leader that was deposed", DATA, (context) =>
  readAtTheDeposed(context, pastTheMinority),
);

/** The variant for courses that let a client wait at a deposed leader until the partition heals. */
export const readInAMinority = scenario("a read from a leader in a minority", DATA, readAtTheDeposed);

async function readAtTheDeposed(context: ScenarioContext, then?: typeof pastTheMinority): Promise<void> {
  const { cluster, demands, clients } = context;
  const [reader, writer] = await clients.several(2);
  for (const standsStill of [false, true]) {
    await clients.put(writer, "x", "v1");
    await clients.get(reader, "x");
    const deposed = await demands.leader();

    // The deposed leader may keep one follower, since two of five servers still aren't a majority.
    const mates = cluster.rng.sample(cluster.except(deposed), standsStill ? 0 : 1);
    cluster.partition([deposed, ...mates, reader.id], [...cluster.except(deposed, ...mates), writer.id]);
    if (standsStill) cluster.pause(deposed);
    await demands.leader();
    await clients.put(writer, "x", "v2");
    await clients.get(writer, "x");
    if (standsStill) {
      const asked = cluster.capture({ from: reader.id, to: deposed });
      void reader.get("x");
      await untilSeen(cluster, "the read goes to the paused leader", asked, ASKED_WITHIN_MS);
      await sleepBetween(cluster, 2, 100);
      cluster.resume(deposed);
    } else {
      // Wait until any read lease of the old leader has expired.
      await cluster.sleep(ELECTION_GRACE_MS);
      void reader.get("x");
    }
    await clients.unanswered([reader], UNANSWERED_MS);

    cluster.heal();
    await clients.answered(reader);
    await clients.get(reader, "x");
  }
  await then?.(context, reader, writer);
}

/**
 * The deposed leader is partitioned together with one follower, which still considers it the leader. Clients that can
 * reach all servers must not get stuck on these two.
 */
async function pastTheMinority(
  { cluster, demands, clients }: ScenarioContext,
  reader: Clerk,
  writer: Clerk,
): Promise<void> {
  await clients.put(writer, "x", "v1");
  const deposed = await demands.leader();
  const minority = [deposed, (deposed + 1) % cluster.size];
  cluster.partition(minority, cluster.except(...minority));
  void reader.get("x");
  void writer.put("x", "v2");
  await demands.leader();
  await clients.put(await clients.clerk(), "y", "v3");
  await clients.answered(reader, writer);
  // The two servers in the minority have entries that must never be applied. The first operation after they rejoin is a
  // read.
  cluster.heal();
  await clients.get(writer, "x");
  await clients.put(writer, "x", "v4");
}
