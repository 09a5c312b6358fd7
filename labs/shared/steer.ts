import {
  SETTLE_MS,
  type Clerk,
  type Cluster,
  type Message,
  type NodeId,
  type ScenarioContext,
  type Started,
} from "raftlab/kit";

/** Attempts at steering before a scenario goes on without. */
const ATTEMPTS = 4;

/** How long a server may take to hold an election of its own while nobody speaks to it. */
const CAMPAIGN_WITHIN_MS = 5_000;

/** Within so long the others have elected and brought a server up to date, even with timeouts of 1 to 2 s, ms. */
const CATCH_UP_MS = 2_500;

/** A message's way over a healthy link, and slack, ms. */
export const ARRIVAL_MS = 4;

/** A usual heartbeat comes within this time, and no election yet, ms. */
export const USUAL_HEARTBEAT_MS = 140;

/** By then a server has saved what it was about to save, ms. */
export const SAVED_MS = 50;

/** Whether a server sent a message by itself, and not as an answer. */
export const isUnasked = ({ isAnswer }: Message): boolean => !isAnswer;

/**
 * Makes a given server leader, by letting its election timer expire while the others stand still. Steering only: a
 * submission that can't be steered makes a scenario less sharp, never a failure.
 * @returns whether the server leads now
 */
export async function elect(cluster: Cluster, wanted: NodeId): Promise<boolean> {
  const others = cluster.except(wanted);
  await untilNotDeposed(cluster, wanted);
  let isPreVote = false;
  for (let attempt = 0; attempt < ATTEMPTS && !isPreVote && !cluster.server(wanted).isLeader; attempt++) {
    const { term } = cluster.server(wanted);
    for (const other of others) cluster.pause(other);
    await untilItAsks(cluster, wanted);
    await cluster.sleep(ARRIVAL_MS);
    for (const other of others) cluster.resume(other);
    isPreVote = cluster.server(wanted).term === term;
    await (isPreVote ? askAlone(cluster, wanted) : cluster.until(() => cluster.server(wanted).isLeader, SAVED_MS));
  }
  await cluster.sleep(5);
  return cluster.server(wanted).isLeader;
}

/**
 * For a server that asks first whether it could win. The others may stay loyal to their leader through a pause, and then win
 * themselves. So they run, and only the requests of the wanted server arrive. If it lacks entries, it gets time to catch up.
 */
async function askAlone(cluster: Cluster, wanted: NodeId): Promise<void> {
  const leads = (): boolean => cluster.server(wanted).isLeader;
  for (const catchUpMs of [0, CATCH_UP_MS]) {
    if (await cluster.until(leads, catchUpMs)) return;
    const requests = cluster.hold({ from: cluster.except(wanted), where: isUnasked });
    await cluster.until(leads, CAMPAIGN_WITHIN_MS);
    cluster.release(requests, () => []);
  }
}

/** A leader that was cut off still says that it leads. This waits a while until it has heard of the later term, if there is one. */
export async function untilNotDeposed(cluster: Cluster, id: NodeId): Promise<void> {
  const { term } = cluster.server(id);
  const isDeposed = (): boolean =>
    cluster.server(id).isLeader &&
    cluster.server(id).term === term &&
    cluster.servers.some((other) => cluster.server(other).term > term);
  await cluster.until(() => !isDeposed(), SETTLE_MS);
}

/** Waits for the instant at which a server's election timer has expired. By then it is loyal to no leader. */
export async function untilItAsks(cluster: Cluster, id: NodeId): Promise<void> {
  const asked = cluster.count({ from: id, to: cluster.except(id), where: isUnasked });
  await cluster.until(() => asked() > 0, CAMPAIGN_WITHIN_MS);
}

/**
 * Waits until a leader has applied what it took: then it is committed.
 * @returns what it took; `undefined` where it took nothing, or hasn't applied it in time
 */
export async function committed<T extends Pick<Started, "index">>(
  cluster: Cluster,
  leader: NodeId,
  taken: T | undefined,
  withinMs: number,
): Promise<T | undefined> {
  const isApplied = (): boolean => taken !== undefined && cluster.server(leader).applied >= taken.index;
  return (await cluster.until(isApplied, withinMs)) ? taken : undefined;
}

/** The last message of each link and method. */
export function latestOfEachLink(messages: readonly Message[]): Message[] {
  return [...new Map(messages.map((message) => [`${message.from}>${message.to} ${message.method}`, message])).values()];
}

/** From now on the client reaches only this server. It reads there, if the server lets it. */
export async function readAt(cluster: Cluster, server: NodeId, clerk: Clerk, withinMs: number): Promise<void> {
  for (const other of cluster.except(server)) cluster.cut(clerk.id, other);
  if (clerk.open === undefined) void clerk.get("x");
  await cluster.until(() => clerk.open === undefined, withinMs);
}

/** A client reads these keys, at this server if it answers. Where any server may answer a read, it would seldom come by there. */
export async function getAt(
  { cluster, clients }: ScenarioContext,
  server: NodeId,
  clerk: Clerk,
  keys: readonly string[],
): Promise<void> {
  const others = cluster.except(server);
  for (const key of keys) {
    for (const other of others) cluster.cut(clerk.id, other);
    void clerk.get(key);
    await cluster.until(() => clerk.open === undefined, SETTLE_MS);
    for (const other of others) cluster.mend(clerk.id, other);
    await clients.answered(clerk);
  }
}

/** Waits a while for the instant at which a server passes up its leader's snapshot. */
export async function untilInstalled(cluster: Cluster, laggard: NodeId): Promise<void> {
  const { restored } = cluster.server(laggard);
  await cluster.until(() => cluster.server(laggard).restored > restored, SETTLE_MS);
}
