/** Steps that steer a cluster into a situation. They work with any correct design, and a miss leaves a mark but fails nobody. */
import { SETTLE_MS } from "../cluster/bounds";
import type { Started } from "../cluster/host";
import type { Cluster } from "../cluster/verbs";
import type { Message } from "../net/message";
import type { NodeId } from "../trace/event";

/** `elect` tries so many times before the scenario goes on without. */
const ATTEMPTS = 4;

/** A server that hears nobody starts an election within this time. */
const CAMPAIGN_WITHIN_MS = 5_000;

/** The others elect a leader and bring a server up to date within this time, even with timeouts of 1 to 2 s. */
const CATCH_UP_MS = 2_500;

/** A message crosses a healthy link within this time, with slack. */
export const ARRIVAL_MS = 4;

/** A server saves what it was about to save within this time, even if it saves in the background. */
export const SAVED_MS = 50;

/** Whether a server sent a message by itself, and not as an answer. Use it as a selector's `where`. */
export function isUnasked({ isAnswer }: Message): boolean {
  return !isAnswer;
}

/** Makes a server leader, by letting its election timer expire while the others are paused. Returns whether it leads now. */
export async function elect(cluster: Cluster, wanted: NodeId): Promise<boolean> {
  const others = cluster.except(wanted);
  const leads = (): boolean => cluster.server(wanted).isLeader;
  await untilNotDeposed(cluster, wanted);
  let isPreVote = false;
  for (let attempt = 0; attempt < ATTEMPTS && !isPreVote && !leads(); attempt++) {
    const { term } = cluster.server(wanted);
    for (const other of others) cluster.pause(other);
    await untilItAsks(cluster, wanted);
    await cluster.sleep(ARRIVAL_MS);
    for (const other of others) cluster.resume(other);
    isPreVote = cluster.server(wanted).term === term;
    await (isPreVote ? askAlone(cluster, wanted) : cluster.waitUpTo(SAVED_MS, leads));
  }
  await cluster.sleep(5);
  return cluster.mark("the wanted server is elected", leads());
}

/**
 * Elects a server that uses pre-votes. The others may stay loyal to their leader through a pause, and then win themselves. So
 * they run, and only the requests of the wanted server arrive. If it lacks entries, it gets time to catch up.
 */
async function askAlone(cluster: Cluster, wanted: NodeId): Promise<void> {
  const leads = (): boolean => cluster.server(wanted).isLeader;
  for (const catchUpMs of [0, CATCH_UP_MS]) {
    await cluster.waitUpTo(catchUpMs, leads);
    if (leads()) return;
    const requests = cluster.hold({ from: cluster.except(wanted), where: isUnasked });
    await cluster.waitUpTo(CAMPAIGN_WITHIN_MS, leads);
    requests.drop();
  }
}

/** Waits until a server that still says that it leads has heard of the later term, if there is one. */
export async function untilNotDeposed(cluster: Cluster, id: NodeId): Promise<void> {
  const { term } = cluster.server(id);
  const isDeposed = (): boolean =>
    cluster.server(id).isLeader &&
    cluster.server(id).term === term &&
    cluster.servers.some((other) => cluster.server(other).term > term);
  await cluster.reach("the server is no deposed leader", () => !isDeposed(), SETTLE_MS);
}

/** Waits for the instant at which a server's election timer has expired. By then it is loyal to no leader. */
export async function untilItAsks(cluster: Cluster, id: NodeId): Promise<void> {
  const asked = cluster.capture({ from: id, to: cluster.except(id), where: isUnasked });
  await cluster.reach("the server's election timer expires", () => asked.seen.length > 0, CAMPAIGN_WITHIN_MS);
  asked.close();
}

/**
 * Waits until a leader has applied the command that it took, which shows that the command is committed.
 * @param taken the answer of `demands.tryAt`
 * @param mark a name of its own, for a scenario that takes this step in several places
 * @returns `taken`, or undefined if the leader took nothing or hasn't applied it in time
 */
export async function committed<T extends Pick<Started, "index">>(
  cluster: Cluster,
  leader: NodeId,
  taken: T | undefined,
  withinMs: number,
  mark = "the leader commits the command",
): Promise<T | undefined> {
  const isApplied = (): boolean => taken !== undefined && cluster.server(leader).applied >= taken.index;
  return (await cluster.reach(mark, isApplied, withinMs)) ? taken : undefined;
}
