/**
 * Steps that direct a client's reads to a chosen server. If any server may answer reads, the client would otherwise
 * rarely pick the server under test.
 */
import { SETTLE_MS, type Clerk, type Cluster, type NodeId, type ScenarioContext } from "raftlab/kit";

/** Cuts the client's links to all other servers, and reads `x`. The read may or may not complete. */
export async function readAt(cluster: Cluster, server: NodeId, clerk: Clerk, withinMs: number): Promise<void> {
  for (const other of cluster.except(server)) cluster.cut(clerk.id, other);
  if (clerk.open === undefined) void clerk.get("x");
  await cluster.waitUpTo(withinMs, () => clerk.open === undefined);
}

/** Like `readAt`, for tests that rely on the read completing. */
export async function answeredAt(cluster: Cluster, server: NodeId, clerk: Clerk, withinMs: number): Promise<void> {
  await readAt(cluster, server, clerk, withinMs);
  cluster.mark("the only reachable server answers the read", clerk.open === undefined);
}

/** Reads the keys from `server` if it answers, and otherwise from any server. */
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
    await cluster.reach("the chosen server answers the read", () => clerk.open === undefined, SETTLE_MS);
    for (const other of others) cluster.mend(clerk.id, other);
    await clients.answered(clerk);
  }
}

/** Reads a key until its value contains `text`, which another client is appending. */
export async function readUntil(
  { cluster, clients }: ScenarioContext,
  clerk: Clerk,
  key: string,
  text: string,
): Promise<void> {
  const endMs = cluster.nowMs + 2 * SETTLE_MS;
  while (cluster.nowMs < endMs) {
    const value = await clients.ask<string | null>(clerk, "get", key);
    // A read that shrinking has removed returns null.
    if (value === null || value.includes(text)) return;
    await cluster.sleep(SETTLE_MS / 5);
  }
}
