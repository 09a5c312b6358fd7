/** Catches a client's put on its way, so that a story can lose it or delay it. */
import type { Clerk, Cluster, Hold, Message } from "raftlab/kit";

/** A story waits so long for a client to do its part. */
export const STEER_MS = 5_000;

/** A program with messages of its own may have another name for its put. Then any call counts that isn't named like a read. */
function isPut({ hasOwnMessages }: Cluster, { method }: Message): boolean {
  return hasOwnMessages ? !/get|read|query|fetch|look/i.test(method) : method.endsWith(".put");
}

/** Holds the client's puts before they reach a server. `begin` makes it send one. */
export function holdRequest(cluster: Cluster, { id }: Clerk, begin: () => unknown): Promise<Hold> {
  return caught(cluster, cluster.hold({ from: id, where: (request) => isPut(cluster, request) }), begin);
}

/** Holds the replies to the client's puts, apart from "wrong leader". `begin` makes it send one. */
export function holdReply(cluster: Cluster, { id }: Clerk, begin: () => unknown): Promise<Hold> {
  const where = (reply: Message): boolean => isPut(cluster, reply) && !reply.text.includes("ErrWrongLeader");
  return caught(cluster, cluster.hold({ to: id, where }), begin);
}

async function caught(cluster: Cluster, hold: Hold, begin: () => unknown): Promise<Hold> {
  begin();
  await cluster.reach("a put or its reply is held", () => hold.caught.length > 0, STEER_MS);
  return hold;
}

/** Lets a client finish its operation while another one's message is held. */
export async function untilIdle(cluster: Cluster, client: Clerk): Promise<void> {
  await cluster.reach("another client gets its answer meanwhile", () => client.open === undefined, STEER_MS);
}
