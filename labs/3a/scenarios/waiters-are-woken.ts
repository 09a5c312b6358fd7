import {
  ARRIVAL_MS,
  elect,
  hasReached,
  LEADER_WITHIN_MS,
  scenario,
  SETTLE_MS,
  type Clerk,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { USUAL_HEARTBEAT_MS } from "../../shared/messages";
import { answeredAt } from "../../shared/reads";
import { elections } from "../../shared/goals/history";
import { atDeposedLeader, atLeader, isWrite, lacksAWrite, requestGoal } from "../../shared/goals/requests";

/**
 * The time limit, counted from when a deposed leader is reachable again. It allows one second for each of four steps:
 * the leader learns of the new term, it rejects its waiting clients, they retry elsewhere, and they are served. If a
 * handler is never woken, its client waits until the request times out after 7 s.
 */
const WITHIN_MS = 4_000;

/** Time for impatient clients to retry, so that the deposed leader has their requests twice. */
const IMPATIENCE_MS = 1_500;

/** How long a client may take to find the leader when no other server is reachable. */
const FOUND_WITHIN_MS = 2_000;

const replacedWhileWaiting = requestGoal(
  "a leader is replaced while a write waits for it",
  isWrite,
  atLeader,
  ({ to, n, done }, run) => elections(run).some((next) => next.server !== to && n < next.n && next.n < done),
);

const retryInLaterTerm = requestGoal(
  "a leader is elected again while a write from its earlier term is unanswered",
  isWrite,
  atLeader,
  ({ to, n, done }, run) => run.between("state", to, n, done).some(({ isLeader }) => isLeader),
);

const writeAtDeposed = requestGoal(
  "a write reaches a deposed leader that has missed other writes",
  isWrite,
  atDeposedLeader,
  lacksAWrite,
);

const DATA = {
  plan: "replace a leader while clients wait for it, and then let it hear from the other servers again.",
  points: 6,
  goals: ["failover", replacedWhileWaiting, retryInLaterTerm, writeAtDeposed],
  servers: 3,
  faults: ["partition", "pause", "cut", "hold"],
} as const;

/**
 * A leader is deposed with pending operations that can no longer be committed. Other entries may be committed at their
 * indices. As soon as the leader learns of the new term, it must reject those operations, so that the clients can retry
 * elsewhere.
 */
export default scenario("a deposed leader rejects its waiting clients", DATA, (context) =>
  depose(context, { isTimed: true }),
);

/**
 * The variant for courses that let a handler keep waiting until its log entry is replaced. Only the usual time limits
 * apply.
 */
export const deposedWithWaiters = scenario("a leader is deposed while clients wait", DATA, (context) =>
  depose(context, { isTimed: false }),
);

async function depose(context: ScenarioContext, { isTimed }: { isTimed: boolean }): Promise<void> {
  const { cluster, clients } = context;
  const clerks = await clients.several(3);
  const [writer, reader, other] = clerks;
  const first = await deposeWhileWaiting(context, clerks, 0);
  if (isTimed) demandRejection(context, first.unawareMs);
  const { deposed, unawareMs } = await deposeWhileWaiting(context, clerks, IMPATIENCE_MS);
  if (isTimed) demandRejection(context, Math.max(first.unawareMs, unawareMs));

  // Check that the old leader has the same state as the others, using a client that can reach no other server.
  await elect(cluster, deposed);
  await answeredAt(cluster, deposed, reader, FOUND_WITHIN_MS);
  cluster.heal();
  await clients.answered(reader);
  await leadsAgain(context, writer);
  await replacedAndLeadsAgain(context, writer, other, { isWriterAway: false });
  // A server that forwards requests gets the write done before it leads again, unless the client stays away until then.
  if (!hasReached(cluster, retryInLaterTerm))
    await replacedAndLeadsAgain(context, writer, other, { isWriterAway: true });
  // Play it twice, because a server's periodic check for a new term may come between the two pieces of news.
  const hasLed = await replacedAtOnce(context, writer, other, { isPaused: false });
  // These two clients are in step, so a request is replaced by another client's request with the same number.
  const [one, twin] = await clients.several(2);
  await clients.append(twin, "x", `(${cluster.command("w")})`);
  await replacedAtOnce(context, one, twin, { isPaused: !hasLed });
  await replacedAndElectedAtOnce(context, writer, other);
  await clients.get(other, "x");
}

/** Partitions the leader with two waiting clients, until `lingerMs` after the others have replaced it. */
async function deposeWhileWaiting(
  { cluster, demands, clients }: ScenarioContext,
  [writer, reader, other]: readonly Clerk[],
  lingerMs: number,
): Promise<{ deposed: NodeId; unawareMs: number }> {
  for (const clerk of [writer, reader, other]) await clients.append(clerk, "x", `(${cluster.command("a")})`);
  // The limit is only for the calls that wait during the partition.
  for (const clerk of [writer, reader, other]) clerk.longestMs = 0;
  const deposed = await demands.leader();
  cluster.partition([deposed, writer.id, reader.id], [...cluster.except(deposed), other.id]);
  const beganAtMs = cluster.nowMs;
  void writer.append("x", `(${cluster.command("b")})`);
  void reader.get("x");
  await cluster.sleep(10);
  await demands.leader();
  await cluster.sleep(lingerMs);

  cluster.heal();
  const unawareMs = cluster.nowMs - beganAtMs;
  await clients.answered(writer, reader);
  return { deposed, unawareMs };
}

function demandRejection({ clients }: ScenarioContext, unawareMs: number): void {
  const why = `after ${unawareMs.toFixed(0)} ms, the old leader could learn that it had been deposed`;
  clients.neverWaitedLongerThan(unawareMs + WITHIN_MS, why);
}

/**
 * All servers are isolated while a request is pending. The leader is then re-elected, and gets the retry in a later
 * term.
 */
async function leadsAgain({ cluster, demands, clients }: ScenarioContext, writer: Clerk): Promise<void> {
  await clients.append(writer, "x", "(v3)");
  const leader = await demands.leader();
  cluster.partition(...cluster.servers.map((id) => [id]));
  void writer.append("x", "(v4)");
  await cluster.sleep(IMPATIENCE_MS);
  cluster.heal();
  await cluster.reach("the leader steps down", () => !cluster.server(leader).isLeader, SETTLE_MS);
  await elect(cluster, leader);
  await clients.answered(writer);
}

/**
 * Like `leadsAgain`, but another leader has replaced the request's entry, so only the client's retry can restore it.
 */
async function replacedAndLeadsAgain(
  { cluster, demands, clients }: ScenarioContext,
  writer: Clerk,
  other: Clerk,
  { isWriterAway }: { isWriterAway: boolean },
): Promise<void> {
  const old = await demands.leader();
  const others = cluster.except(old);
  cluster.partition([old, writer.id], [...others, other.id]);
  void writer.append("x", `(${cluster.command("v")})`);
  await clients.append(other, "x", `(${cluster.command("v")})`);
  cluster.heal();
  for (const id of isWriterAway ? cluster.servers : others) cluster.cut(writer.id, id);
  await clients.append(other, "x", `(${cluster.command("v")})`);
  await elect(cluster, old);
  cluster.heal();
  await clients.answered(writer);
}

/**
 * An old leader accepts a write. Right afterward, it learns both of the new term and of the entries that replaced the
 * write. If it is paused until then, it can't step down on its own first. Returns whether it was still leader for the
 * write.
 */
async function replacedAtOnce(
  context: ScenarioContext,
  writer: Clerk,
  other: Clerk,
  { isPaused }: { isPaused: boolean },
): Promise<boolean> {
  const { cluster, clients } = context;
  const old = await leaderKnownTo(context, writer);
  const others = cluster.except(old);
  cluster.partition([old, writer.id], [...others, other.id]);
  const news = cluster.hold({ from: others, to: old });
  if (isPaused) cluster.pause(old);
  for (let i = 0; i < 2; i++) await clients.append(other, "x", `(${cluster.command("w")})`);
  await cluster.sleep(USUAL_HEARTBEAT_MS);
  void writer.append("x", `(${cluster.command("v")})`);
  await cluster.sleep(ARRIVAL_MS);
  cluster.heal();
  const { isLeader } = cluster.server(old);
  cluster.release(news);
  await cluster.sleep(ARRIVAL_MS);
  if (isPaused) cluster.resume(old);
  await clients.answered(writer);
  return isLeader;
}

/**
 * An old leader accepts a write, and gets the entry that replaces it. It leads again before it knows that entry is
 * committed.
 */
async function replacedAndElectedAtOnce(context: ScenarioContext, writer: Clerk, other: Clerk): Promise<void> {
  const { cluster, clients } = context;
  const old = await leaderKnownTo(context, writer);
  const others = cluster.except(old);
  cluster.partition([old, writer.id], [...others, other.id]);
  const news = cluster.hold({ from: others, to: old });
  void other.append("x", "(v8)");
  const isAhead = (id: NodeId): boolean => cluster.server(id).applied > cluster.server(old).applied;
  await cluster.reach("the next leader commits an entry", () => others.some(isAhead), 2 * LEADER_WITHIN_MS);
  const { nowUs } = cluster;
  await clients.answered(other);
  void writer.append("x", "(v9)");
  await cluster.sleep(ARRIVAL_MS);

  cluster.heal();
  const commits = cluster.hold({ from: others, to: old, where: ({ sentAtUs }) => sentAtUs >= nowUs });
  cluster.release(news);
  await cluster.sleep(ARRIVAL_MS);
  commits.drop();
  await elect(cluster, old);
  await clients.append(other, "x", "(w9)");
  await clients.answered(writer);
}

/**
 * Returns the leader, after a client has written through it. A client usually returns to the server that answered it
 * last.
 */
async function leaderKnownTo({ cluster, demands, clients }: ScenarioContext, clerk: Clerk): Promise<NodeId> {
  for (const id of cluster.except(await demands.leader())) cluster.cut(clerk.id, id);
  void clerk.append("x", `(${cluster.command("v")})`);
  await cluster.waitUpTo(FOUND_WITHIN_MS, () => clerk.open === undefined);
  cluster.heal();
  await clients.answered(clerk);
  return demands.leader();
}
