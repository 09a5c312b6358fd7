/**
 * Helpers with which a scenario steers a cluster into a given state, such as making one server the leader. They
 * work with any correct implementation. A helper that misses its goal never fails the test: it only records a missed
 * mark (cluster/marks.ts).
 */
import { SETTLE_MS } from "../cluster/bounds";
import { engineOf } from "../cluster/cluster";
import type { Started } from "../cluster/host";
import type { Cluster } from "../cluster/verbs";
import type { Message } from "../net/message";
import { canonicalOf } from "../trace/canonical";
import type { NodeId } from "../trace/event";

/** The number of elections that a server may lose before it gets time to catch up. */
const ATTEMPTS = 4;

/** A server that receives no messages starts an election within this time. */
const CAMPAIGN_WITHIN_MS = 5_000;

/**
 * Enough time for the other servers to elect a leader and bring a server up to date, even with timeouts of 1 to 2 s.
 */
const CATCH_UP_MS = 2_500;

/** The time that a message needs on a healthy link, with some slack. */
export const ARRIVAL_MS = 4;

/** A server finishes a pending save within this time, even if it saves in the background. */
export const SAVED_MS = 50;

/** Whether the sender initiated the message, rather than responding to one. Use it as a selector's `where`. */
export function isUnsolicited({ isAnswer }: Message): boolean {
  return !isAnswer;
}

/**
 * Tries to make `wanted` the leader, and returns whether that worked. If the others refuse it, it gets time to catch up
 * on its log before a second try. If a leader blocks its pre-votes, absent servers return just for the election.
 */
export async function elect(cluster: Cluster, wanted: NodeId): Promise<boolean> {
  const leads = (): boolean => cluster.server(wanted).isLeader;
  await untilNotDeposed(cluster, wanted);
  await campaign(cluster, wanted);
  if (!leads() && engineOf(cluster).reachesMajority(wanted)) {
    await cluster.waitUpTo(CATCH_UP_MS, leads);
    await campaign(cluster, wanted);
  }
  await cluster.sleep(5);
  return cluster.mark("the chosen server is elected", leads());
}

/** Pauses the others until the election timer of `wanted` expires, and its requests have arrived. */
export async function giveHeadStart(cluster: Cluster, wanted: NodeId, others: readonly NodeId[]): Promise<void> {
  for (const other of others) cluster.pause(other);
  await untilRequestFrom(cluster, wanted);
  await cluster.sleep(ARRIVAL_MS);
  for (const other of others) cluster.resume(other);
}

/** Gives the server a head start in each of a few elections, until it wins one. */
async function campaign(cluster: Cluster, id: NodeId): Promise<void> {
  const others = cluster.except(id);
  const leads = (): boolean => cluster.server(id).isLeader;
  for (let attempt = 0; attempt < ATTEMPTS && !leads(); attempt++) {
    const { term } = cluster.server(id);
    await giveHeadStart(cluster, id, others);
    // The server's timer expired, but its term didn't change, so it is probably asking for pre-votes.
    if (cluster.server(id).term === term) return campaignWithPreVote(cluster, id);
    await cluster.waitUpTo(SAVED_MS, leads);
  }
}

/**
 * Helps a candidate win in a program with PreVote. Pausing the other servers isn't enough there: once resumed, they may
 * reject the pre-votes and win an election themselves. So this drops the requests that they initiate. A deposed
 * leader's requests are let through, because only the replies to them make it step down.
 */
async function campaignWithPreVote(cluster: Cluster, candidateId: NodeId): Promise<void> {
  const candidate = cluster.server(candidateId);
  const isDeposed = (id: NodeId): boolean => cluster.server(id).isLeader && cluster.server(id).term < candidate.term;
  const others = cluster.except(candidateId);
  const requests = cluster.hold({
    from: others,
    where: (message) => isUnsolicited(message) && !isDeposed(message.from),
  });
  await cluster.waitUpTo(CAMPAIGN_WITHIN_MS, () => candidate.isLeader);
  const { links } = engineOf(cluster).network;
  const isInTheWay = (id: NodeId): boolean => cluster.server(id).isLeader && links.isOpen(candidateId, id);
  const isBlocked = !candidate.isLeader && others.some(isInTheWay);
  if (isBlocked && engineOf(cluster).reachesMajority(candidateId)) await askAbsentVoters(cluster, candidateId);
  requests.drop();
}

/**
 * With PreVote and no CheckQuorum, a leader never helps to replace itself. So the servers that are crashed or
 * disconnected return for the election. They hear only from the candidate, and leave as soon as it wins, so their logs
 * stay as they are.
 */
async function askAbsentVoters(cluster: Cluster, candidateId: NodeId): Promise<void> {
  const { network, differences } = engineOf(cluster);
  // Before the lab part on persistence, a correct program saves nothing, so a crashed server must stay down.
  const hasSavedState = (id: NodeId): boolean =>
    differences.forgets === undefined && Boolean(cluster.server(id).disk.state);
  const crashed = cluster.except(candidateId).filter((id) => !cluster.isUp(id) && hasSavedState(id));
  const disconnected = cluster.except(candidateId).filter((id) => network.links.isDisconnected(id));
  if (crashed.length + disconnected.length === 0) return;
  const otherMessages = cluster.hold({
    to: [...new Set([...crashed, ...disconnected])],
    where: ({ from }) => from !== candidateId,
  });
  await cluster.boot(...crashed);
  for (const id of disconnected) cluster.reconnect(id);
  await cluster.waitUpTo(CAMPAIGN_WITHIN_MS, () => cluster.server(candidateId).isLeader);
  for (const id of disconnected) cluster.disconnect(id);
  for (const id of crashed) cluster.crash(id);
  otherMessages.drop();
}

/** If the server claims to be leader although a later term exists, waits until it learns of that term. */
export async function untilNotDeposed(cluster: Cluster, id: NodeId): Promise<void> {
  const { term } = cluster.server(id);
  const isDeposed = (): boolean =>
    cluster.server(id).isLeader &&
    cluster.server(id).term === term &&
    cluster.servers.some((other) => cluster.server(other).term > term);
  await cluster.reach("the server steps down if it was deposed", () => !isDeposed(), SETTLE_MS);
}

/** Waits until the server's election timer expires. From then on, it no longer follows any leader. */
export async function untilRequestFrom(cluster: Cluster, id: NodeId): Promise<void> {
  const requests = cluster.capture({ from: id, to: cluster.except(id), where: isUnsolicited });
  await cluster.reach("the server's election timer expires", () => requests.seen.length > 0, CAMPAIGN_WITHIN_MS);
  requests.close();
}

/**
 * Waits until a leader has applied a command that it accepted. The wait also ends if another command takes its index.
 *
 * @param taken the result of `demands.tryAt`
 * @param mark a distinct name for the mark, for a scenario that calls this in several places
 * @returns `taken`, or undefined if the leader didn't accept the command or didn't apply it in time
 */
export async function committed<T extends Pick<Started, "index">>(
  cluster: Cluster,
  leader: NodeId,
  taken: T | undefined,
  withinMs: number,
  mark = "the leader commits the command",
): Promise<T | undefined> {
  const isApplied = (): boolean => taken !== undefined && cluster.server(leader).applied >= taken.index;
  const engine = engineOf(cluster);
  // Look up which command was accepted at this index, to check that the leader applied that command and not one that
  // replaced it.
  const acceptedAtIndex = engine.taken.filter(({ index }) => index === taken?.index);
  const submitted = acceptedAtIndex.filter(({ server }) => server === leader).at(-1) ?? acceptedAtIndex.at(-1);
  const isItsCommand = (): boolean =>
    submitted === undefined || engine.hasApplied(leader, submitted.index, canonicalOf(submitted.command));
  return cluster.mark(mark, (await engine.until(isApplied, withinMs)) && isItsCommand()) ? taken : undefined;
}
