import { SETTLE_MS } from "../cluster/bounds";
import type { Clerk } from "../cluster/clerk";
import type { Cluster } from "../cluster/cluster";
import type { Started } from "../cluster/host";
import type { Message } from "../net/message";
import type { Node } from "../trace/event";

/** Attempts at steering before a scenario goes on without. */
const ATTEMPTS = 4;

/** How long a server may take to hold an election of its own while nobody speaks to it. */
const CAMPAIGN_WITHIN_MS = 5_000;

/**
 * Makes a given server leader, by letting its election timer expire while the others stand still. Steering only: a
 * submission that can't be steered makes a scenario less sharp, never a failure.
 * @returns whether the server leads now
 */
export async function elect(cluster: Cluster, wanted: Node): Promise<boolean> {
  const { term } = cluster.server(wanted);
  for (let attempt = 0; attempt < ATTEMPTS && !cluster.server(wanted).isLeader; attempt++) {
    const others = cluster.except(wanted);
    const asked = cluster.count({ from: wanted, part: "request" });
    for (const other of others) cluster.pause(other);
    await cluster.until(() => asked() > 0, CAMPAIGN_WITHIN_MS);
    await cluster.sleep(3);
    for (const other of others) cluster.resume(other);
    await cluster.until(() => cluster.server(wanted).isLeader, 50);
  }
  if (!cluster.server(wanted).isLeader && cluster.server(wanted).term === term) await askAlone(cluster, wanted);
  await cluster.sleep(5);
  return cluster.server(wanted).isLeader;
}

/**
 * For pre-votes that failed: servers that count ticks, or that hear their leader when they go on, stay loyal through a pause.
 * So they run, and only the requests of the wanted server arrive.
 */
async function askAlone(cluster: Cluster, wanted: Node): Promise<void> {
  const requests = cluster.hold({ from: cluster.except(wanted), where: ({ isAnswer }) => !isAnswer });
  await cluster.until(() => cluster.server(wanted).isLeader, CAMPAIGN_WITHIN_MS);
  cluster.release(requests, () => []);
}

/**
 * Waits until a leader has applied what it took: then it is committed.
 * @returns what it took; `undefined` where it took nothing, or hasn't applied it in time
 */
export async function committed<T extends Pick<Started, "index">>(
  cluster: Cluster,
  leader: Node,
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
export async function readAt(cluster: Cluster, server: Node, clerk: Clerk, withinMs: number): Promise<void> {
  for (const other of cluster.except(server)) cluster.cut(clerk.id, other);
  if (clerk.open === undefined) void clerk.get("x");
  await cluster.until(() => clerk.open === undefined, withinMs);
}

/** Waits a while for the instant at which a server passes up its leader's snapshot. */
export async function untilInstalled(cluster: Cluster, laggard: Node): Promise<void> {
  const { restored } = cluster.server(laggard);
  await cluster.until(() => cluster.server(laggard).restored > restored, SETTLE_MS);
}
