/** Steps that lose the reply to a put of a running workload, so that a fault comes between the write and its retry. */
import type { Capture, Clerk, Cluster, NodeId } from "raftlab/kit";
import { isPut, STEER_MS } from "./held-put";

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
  const isWritten = await cluster.reach("a put succeeds", () => writes.seen.length > 0, 2 * STEER_MS);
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
    await cluster.reach("another clerk's put succeeds", () => writes.seen.length > 0, STEER_MS);
    writes.close();
  });
}
