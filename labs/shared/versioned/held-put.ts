/** Steps that hold a client's put or its reply, so that a test can drop or delay it. */
import type { Clerk, Cluster, Hold, Message } from "raftlab/kit";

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
  return caught(cluster, cluster.hold({ from: id, where: (request) => isPut(cluster, request) }), begin);
}

/** Holds the replies to the client's puts, except for ErrWrongLeader. `begin` must make the client send a put. */
export function holdReply(cluster: Cluster, { id }: Clerk, begin: () => unknown): Promise<Hold> {
  const where = (reply: Message): boolean => isPut(cluster, reply) && !reply.text.includes("ErrWrongLeader");
  return caught(cluster, cluster.hold({ to: id, where }), begin);
}

async function caught(cluster: Cluster, hold: Hold, begin: () => unknown): Promise<Hold> {
  begin();
  await cluster.reach("a put or its reply is held", () => hold.caught.length > 0, STEER_MS);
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
