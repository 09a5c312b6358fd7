import { ARRIVAL_MS, elect, reliable, scenario, SETTLE_MS, type Clerk, type ScenarioContext } from "raftlab/kit";
import { answeredAt } from "../../shared/reads";

/**
 * The time limit, counted from when a deposed leader is reachable again. It allows one second for each of four steps: the leader
 * learns of the new term, it rejects its waiting clients, they retry elsewhere, and they are served. If a handler is never woken,
 * its client waits until the request times out after 7 s.
 */
const WITHIN_MS = 4_000;

/** The fraction of runs in which another entry is committed at the index of the first pending operation. */
const MEANWHILE_PPM = 100_000;

/** Time for impatient clients to retry, so that the deposed leader has their requests twice. */
const IMPATIENCE_MS = 1_500;

/** How long a client may take to find the leader when no other server is reachable. */
const FOUND_WITHIN_MS = 2_000;

const DATA = {
  points: 6,
  goals: ["failover"],
  servers: 3,
  network: reliable,
  promises: ["partition", "pause", "cut", "hold"],
} as const;

/**
 * A leader is deposed with pending operations that can no longer be committed. Other entries may be committed at their indices.
 * As soon as the leader learns of the new term, it must reject those operations, so that the clients can retry elsewhere.
 */
export default scenario("a deposed leader rejects its waiting clients", DATA, (stage) =>
  depose(stage, { isTimed: true }),
);

/** The variant for courses that let a handler keep waiting until its log entry is replaced. Only the usual time limits apply. */
export const deposedWithWaiters = scenario("a leader is deposed while clients wait", { ...DATA }, (stage) =>
  depose(stage, { isTimed: false }),
);

async function depose(stage: ScenarioContext, { isTimed }: { isTimed: boolean }): Promise<void> {
  const { cluster, demands, clients } = stage;
  const [writer, reader, other] = await clients.several(3);
  for (const clerk of [writer, reader, other]) await clients.append(clerk, "x", `(${clerk.id})`);
  const deposed = await demands.leader();
  cluster.partition([deposed, writer.id, reader.id], [...cluster.except(deposed), other.id]);
  const beganAtMs = cluster.nowMs;
  void writer.append("x", "(v1)");
  void reader.get("x");
  await cluster.sleep(10);
  await demands.leader();
  if (cluster.dice.chance(MEANWHILE_PPM)) await clients.append(other, "y", "(v2)");
  if (cluster.dice.chance(500_000)) await cluster.sleep(IMPATIENCE_MS);

  cluster.heal();
  const sinceMs = cluster.nowMs - beganAtMs;
  await clients.answered(writer, reader);
  const why = `after ${sinceMs.toFixed(0)} ms, the old leader could learn that it had been deposed`;
  if (isTimed) clients.neverWaitedLongerThan(sinceMs + WITHIN_MS, why);

  // Check that the old leader has the same state as the others, using a client that can reach no other server.
  await elect(cluster, deposed);
  await answeredAt(cluster, deposed, reader, FOUND_WITHIN_MS);
  cluster.heal();
  await clients.answered(reader);
  await leadsAgain(stage, writer);
  await replacedAndLeadsAgain(stage, writer, other);
  await replacedAtOnce(stage, writer, other);
  await clients.get(other, "x");
}

/** All servers are isolated while a request is pending. The leader is then re-elected, and gets the retry in a later term. */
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

/** Like `leadsAgain`, but another leader has replaced the request's entry, so only the client's retry can restore it. */
async function replacedAndLeadsAgain(
  { cluster, demands, clients }: ScenarioContext,
  writer: Clerk,
  other: Clerk,
): Promise<void> {
  const old = await demands.leader();
  const others = cluster.except(old);
  cluster.partition([old, writer.id], [...others, other.id]);
  void writer.append("x", "(v5)");
  await clients.append(other, "x", "(v6)");
  cluster.heal();
  for (const id of others) cluster.cut(writer.id, id);
  await clients.append(other, "x", "(v7)");
  await elect(cluster, old);
  cluster.heal();
  await clients.answered(writer);
}

/** An old leader accepts a write. Right afterward, it learns both of the new term and of the entries that replaced the write. */
async function replacedAtOnce(
  { cluster, demands, clients }: ScenarioContext,
  writer: Clerk,
  other: Clerk,
): Promise<void> {
  const old = await demands.leader();
  const others = cluster.except(old);
  cluster.partition([old, writer.id], [...others, other.id]);
  const news = cluster.hold({ from: others, to: old });
  for (let i = 0; i < 2; i++) await clients.append(other, "x", `(w${i})`);
  void writer.append("x", "(v8)");
  await cluster.sleep(ARRIVAL_MS);
  cluster.heal();
  cluster.release(news);
  await clients.answered(writer);
}
