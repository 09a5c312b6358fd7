/** Steers a client's reads to one server. Where any server may answer a read, a client would seldom ask that one. */
import { SETTLE_MS, type Clerk, type Cluster, type NodeId, type ScenarioContext } from "raftlab/kit";

/** From now on the client reaches only this server. It asks for `x` there, and the server may or may not answer. */
export async function readAt(cluster: Cluster, server: NodeId, clerk: Clerk, withinMs: number): Promise<void> {
  for (const other of cluster.except(server)) cluster.cut(clerk.id, other);
  if (clerk.open === undefined) void clerk.get("x");
  await cluster.waitUpTo(withinMs, () => clerk.open === undefined);
}

/** The same, where the scenario counts on the answer. */
export async function answeredAt(cluster: Cluster, server: NodeId, clerk: Clerk, withinMs: number): Promise<void> {
  await readAt(cluster, server, clerk, withinMs);
  cluster.mark("the only server in reach answers the read", clerk.open === undefined);
}

/** A client reads these keys, at this server if it answers, and otherwise at any. */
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
