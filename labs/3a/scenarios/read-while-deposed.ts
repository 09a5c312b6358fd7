import {
  hasReached,
  LEADER_WITHIN_MS,
  SAVED_MS,
  scenario,
  SETTLE_MS,
  type Clerk,
  type Cluster,
  type Goal,
  type Message,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { holdVote } from "../../shared/candidates";
import { reboot, untilHeld } from "../../shared/cluster-steps";
import { elections, releasedMessages } from "../../shared/goals/history";
import { atDeposedLeader, atLeader, isRead, lacksAWrite, requestGoal } from "../../shared/goals/requests";
import { ANNOUNCED_WITHIN_MS } from "../../shared/messages";
import { answeredAt, readAt } from "../../shared/reads";

/** How long clients get to read from a leader. This includes time to try the other servers first. */
const READING_MS = 300;

/** A request is assumed to carry an entry if it is this many characters longer than the shortest request so far. */
const ENTRY_CHARS = 15;

/**
 * The number of reads at the first leader. The next leader gets fewer, so its read counter stays lower. This catches
 * programs that number their reads, and let a higher number from an earlier term confirm a new read.
 */
const MANY_READS = 40;

const readAtNewLeader = requestGoal(
  "a read reaches a new leader that hasn't applied the latest write",
  isRead,
  atLeader,
  (request, run) => !atDeposedLeader(request, run),
  lacksAWrite,
);

function readAfterElection({ hasRestart }: { hasRestart: boolean }): Goal {
  const voter = hasRestart ? "had just restarted" : "had just heard from it";
  return requestGoal(
    `a read reaches a leader that was deposed by a voter that ${voter}`,
    isRead,
    atDeposedLeader,
    lacksAWrite,
    ({ to, n }, run) => {
      const own = elections(run).findLast((election) => election.server === to && election.n < n)!;
      const isSince = (event: { n: number }): boolean => own.n < event.n && event.n < n;
      const isAsked = releasedMessages(run).some(
        (late) => isSince(late) && !late.sender.isLeader && late.before.term === own.term,
      );
      return isAsked && run.all("crash").some(isSince) === hasRestart;
    },
  );
}

const readAfterHearing = readAfterElection({ hasRestart: false });

/** In Viewstamped Replication, a restarted replica has no vote until the old primary has helped it to recover. */
const readAfterVoterRestart: Goal = {
  ...readAfterElection({ hasRestart: true }),
  appliesTo: (run) => run.all("run")[0].protocol !== "vr",
};

/**
 * A leader is partitioned along with two clients, which read as soon as a new leader has accepted a write. A leader may
 * serve reads locally only while no other server can be leader, so the old one must have stopped by then (Raft §8). The
 * new leader's vote request arrives just after the voter has heard from the old leader, or just after the voter has
 * restarted.
 */
export default scenario(
  "a read right after a new leader is elected",
  {
    plan: "send reads just after a change of leader, including to the old leader behind a partition.",
    points: 6,
    goals: ["failover", readAtNewLeader, readAfterHearing, readAfterVoterRestart],
    servers: 3,
    faults: ["disconnect", "partition", "cut", "hold", "crash", "restart"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [reader, second, writer] = await clients.several(3);
    await beforeItsFirstCommit(context, writer, [reader, second]);
    for (let i = 0; i < MANY_READS; i++) await clients.get(reader, "x");
    // The voter may time out before it hears from the old leader.
    for (let round = 0; round < 3 && !hasReached(cluster, readAfterHearing); round++)
      await readAtOldLeader(context, writer, [reader, second], afterHearing);
    // The writer may find the new leader only after a lease has run out anyway.
    for (let round = 0; round < 3; round++) await readAtOldLeader(context, writer, [reader, second], afterRestart);
  },
);

async function readAtOldLeader(
  { cluster, demands, clients }: ScenarioContext,
  writer: Clerk,
  [reader, second]: readonly Clerk[],
  aboutToVote: typeof afterHearing,
): Promise<void> {
  await clients.put(writer, "x", cluster.command("a"));
  const old = await demands.leader();
  // A client usually returns to the server that answered it last.
  for (const clerk of [reader, second]) await answeredAt(cluster, old, clerk, SETTLE_MS);
  cluster.heal();
  await clients.answered();
  const release = await aboutToVote(cluster, old);

  cluster.partition([old, reader.id, second.id], [...cluster.except(old), writer.id]);
  release();
  void reader.get("x");
  void writer.put("x", cluster.command("b"));
  await cluster.reach("the next leader answers the write", () => writer.open === undefined, 2 * LEADER_WITHIN_MS);
  for (const clerk of [reader, second]) if (clerk.open === undefined) void clerk.get("x");
  await cluster.sleep(READING_MS);

  cluster.heal();
  await clients.answered();
  await clients.get(reader, "x");
}

/**
 * A write has been acknowledged, but the new leader doesn't know yet that it is committed. That leader's heartbeats get
 * through, but its entries don't. Clients then read from it (Raft §8: it must first commit an entry from its own
 * term).
 */
async function beforeItsFirstCommit(
  { cluster, demands, clients }: ScenarioContext,
  writer: Clerk,
  readers: readonly Clerk[],
): Promise<void> {
  await clients.put(writer, "x", "v1");
  const old = await demands.leader();
  const others = cluster.except(old);
  const heartbeats = cluster.capture({ from: old, to: others, part: "request" });
  await cluster.sleep(ANNOUNCED_WITHIN_MS);
  heartbeats.close();
  const { applied } = cluster.server(old);
  void writer.put("x", "v2");
  await cluster.reach("the old leader commits the write", () => cluster.server(old).applied > applied, SETTLE_MS);
  cluster.partition([old], others);
  const leader = await demands.leader();
  let shortest = Math.min(...heartbeats.seen.map(({ text }) => text.length));
  const hasEntries = ({ text }: Message): boolean => {
    shortest = Math.min(shortest, text.length);
    return text.length > shortest + ENTRY_CHARS;
  };
  const entries = cluster.hold({ from: leader, to: others, part: "request", where: hasEntries });
  await cluster.sleep(SAVED_MS);
  await Promise.all(readers.map((clerk) => readAt(cluster, leader, clerk, READING_MS)));
  cluster.release(entries);
  cluster.heal();
  await clients.answered();
}

/** Delivers the vote requests that were held. */
type Release = () => void;

/** Holds another server's vote requests while the voter gets one more message from the leader. */
async function afterHearing(cluster: Cluster, old: NodeId): Promise<Release> {
  const { release } = await holdVote(cluster, old);
  await cluster.sleep(3);
  return release;
}

/**
 * The candidate is cut off from the leader, but the voter isn't. The voter restarts while the candidate's request is
 * held.
 */
async function afterRestart(cluster: Cluster, old: NodeId): Promise<Release> {
  const [candidate, voter] = cluster.rng.shuffle(cluster.except(old));
  const requests = cluster.hold({ from: candidate, to: voter });
  cluster.cut(old, candidate);
  cluster.cut(candidate, old);
  await untilHeld(cluster, "a vote request is held", requests, LEADER_WITHIN_MS);
  await reboot(cluster, voter);
  return () => cluster.release(requests);
}
