/** Steps that hold or lose a client's put or its reply, so that a fault can come between the put and its retry. */
import type { Capture, Clerk, Cluster, Hold, Message, NodeId } from "raftlab/kit";
import { untilHeld, untilSeen } from "../cluster-steps";

/** How long a test waits for a client to do its part in a setup step. */
export const STEER_MS = 5_000;

/**
 * Whether a message belongs to a put. If the program has its own message formats, any method counts unless it is named
 * like a read.
 */
export function isPut(
  { hasOwnMessages }: Pick<Cluster, "hasOwnMessages">,
  { method }: Pick<Message, "method">,
): boolean {
  return hasOwnMessages ? !/get|read|query|fetch|look/i.test(method) : method.endsWith(".put");
}

/** Holds the client's puts before they reach a server. `begin` must make the client send one. */
export function holdRequest(cluster: Cluster, { id }: Clerk, begin: () => unknown): Promise<Hold> {
  return catchMessage(cluster, cluster.hold({ from: id, where: (request) => isPut(cluster, request) }), begin);
}

/** Holds the replies to the client's puts, except for ErrWrongLeader. `begin` must make the client send a put. */
export function holdReply(cluster: Cluster, { id }: Clerk, begin: () => unknown): Promise<Hold> {
  const where = (reply: Message): boolean => isPut(cluster, reply) && !reply.text.includes("ErrWrongLeader");
  return catchMessage(cluster, cluster.hold({ to: id, where }), begin);
}

async function catchMessage(cluster: Cluster, hold: Hold, begin: () => unknown): Promise<Hold> {
  begin();
  await untilHeld(cluster, "a put or its reply is held", hold, STEER_MS);
  return hold;
}

/** Waits for a client to finish its operation while another client's message is held. */
export async function untilIdle(cluster: Cluster, client: Clerk): Promise<void> {
  await cluster.reach(
    "another client finishes its operation in the meantime",
    () => client.open === undefined,
    STEER_MS,
  );
}

/** A reply arrives within this time, on every network that these tests use. */
const IN_FLIGHT_MS = 50;

function captureWrites(cluster: Cluster, clerks: readonly Clerk[]): Capture {
  return cluster.capture({
    to: clerks.map(({ id }) => id),
    where: (reply) => isPut(cluster, reply) && reply.text.includes('"OK"'),
  });
}

/**
 * Disconnects the next clerk whose put succeeds, before it gets the reply. `meanwhile` gets the server that replied.
 */
export async function beforeRetry(
  cluster: Cluster,
  clerks: readonly Clerk[],
  meanwhile: (server: NodeId) => Promise<unknown>,
): Promise<void> {
  const writes = captureWrites(cluster, clerks);
  const isWritten = await untilSeen(cluster, "a put succeeds", writes, 2 * STEER_MS);
  writes.close();
  if (!isWritten) return;
  const [{ from, to }] = writes.seen;
  cluster.disconnect(to);
  await Promise.all([meanwhile(from), cluster.sleep(IN_FLIGHT_MS)]);
  cluster.reconnect(to);
}

/** A put's reply is lost, and another clerk writes before the retry. */
export function overwriteBeforeRetry(cluster: Cluster, clerks: readonly Clerk[]): Promise<void> {
  return beforeRetry(cluster, clerks, async () => {
    const writes = captureWrites(cluster, clerks);
    await untilSeen(cluster, "another clerk's put succeeds", writes, STEER_MS);
    writes.close();
  });
}
