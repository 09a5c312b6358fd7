/**
 * What a walk (a run with random faults) requires of an idle, healthy majority: one term, no election, and heartbeats.
 * Each demand takes a short look first, and ends if all is well. Otherwise, the servers get all the time that they may
 * need to recover, and only a second look counts.
 */
import { BACK_OFF_MAX_MS, ELECTION_GRACE_MS, LEADER_WITHIN_MS, SETTLE_MS } from "../../engine/cluster/bounds";
import { Demands } from "../../engine/cluster/demands";
import { heartbeatLimit } from "../../engine/cluster/idle-limits";
import { CALL_DEADLINE_MS } from "../../engine/net/calls";
import { ELECTION_MS, type NodeId, type StoryContext } from "../kit";
import type { Message } from "../../engine/net/message";

/** The requests that one server has sent to another while they were counted, and the limits for that time. */
interface Traffic {
  from: NodeId;
  to: NodeId;
  count: number;
  /** How many of them carry the latest command, which every healthy server has already. */
  copies: number;
  least: number;
  most: number;
}

const COUNTED_SECONDS = 3;
const COPIES_MAX = 3;

/** Returns a function that tells whether a healthy server's term or role has changed since this call. */
function watchTerms({ cluster }: StoryContext): () => boolean {
  const states = cluster.healthy()!.map((id) => cluster.server(id));
  const before = states.map(({ term, isLeader }) => ({ term, isLeader }));
  return () => states.some(({ term, isLeader }, i) => term !== before[i].term || isLeader !== before[i].isLeader);
}

/** Waits until the healthy servers have a leader, and are in its term. Returns false on timeout. */
function untilSettled({ cluster }: StoryContext, withinMs: number): Promise<boolean> {
  const states = cluster.healthy()!.map((id) => cluster.server(id));
  const isSameTerm = (): boolean =>
    cluster.differences.ownTerms !== undefined || states.every(({ term }) => term === states[0].term);
  return cluster.until(() => states.some(({ isLeader }) => isLeader) && isSameTerm(), withinMs);
}

/** A server may still wait for a call from the time of the faults, and then back off once more. */
export async function demandCalmAfterRecovery(context: StoryContext, forMs = ELECTION_GRACE_MS): Promise<void> {
  const { cluster } = context;
  cluster.simulatedHost.calls.failUnanswered(cluster.healthy()!);
  await cluster.sleep(BACK_OFF_MAX_MS + SETTLE_MS);
  await new Demands(cluster).calm(forMs);
}

export async function demandSameTerm(context: StoryContext): Promise<void> {
  if (!(await untilSettled(context, ELECTION_MS))) await demandCalmAfterRecovery(context);
}

export async function demandCalm(context: StoryContext): Promise<void> {
  const isSettled = await untilSettled(context, ELECTION_MS);
  if (!isSettled || (await context.cluster.until(watchTerms(context), ELECTION_MS)))
    await demandCalmAfterRecovery(context);
}

function isWithinLimits({ count, copies, least, most }: Traffic): boolean {
  return least <= count && count <= most && copies <= COPIES_MAX;
}

/** Returns false if an election interrupted the count. */
export async function demandHeartbeats(context: StoryContext): Promise<boolean> {
  const { cluster, workload } = context;
  await untilSettled(context, LEADER_WITHIN_MS);
  const firstLook = await countTraffic(context, 1);
  if (firstLook.every(isWithinLimits)) return firstLook.length > 0;

  // A leader isn't idle while it repairs a log, or while it retries the calls that the faults have delayed.
  await workload.demandProgress();
  await cluster.sleep(CALL_DEADLINE_MS + BACK_OFF_MAX_MS);
  const demands = new Demands(cluster);
  const links = await countTraffic(context, COUNTED_SECONDS);
  for (const { from, to, count, copies, least, most } of links) {
    const text = `messages from ${cluster.name(from)} to ${cluster.name(to)} in ${COUNTED_SECONDS} idle seconds`;
    const what = { text, unit: "messages", link: { from, to }, isIdle: true } as const;
    const withCommand = { ...what, text: `${text} with an applied command` };
    demands.atMost(COPIES_MAX, copies, withCommand, "send each command to each peer about once");
    demands.atLeast(least, count, what, "a follower that gets no heartbeats starts an election");
    demands.atMost(most, count, what, heartbeatLimit(COUNTED_SECONDS).why);
  }
  return links.length > 0;
}

/** Counts the requests on each link among the healthy servers. Returns no link if they held an election meanwhile. */
async function countTraffic(context: StoryContext, seconds: number): Promise<Traffic[]> {
  const { cluster } = context;
  const members = cluster.healthy()!;
  const leader = cluster.claimant(members);
  const requests = cluster.capture({ from: members, to: members, part: "request" });
  const hasElection = await cluster.until(watchTerms(context), seconds * 1_000);
  requests.close();
  if (hasElection || leader === undefined) return [];
  const latest = cluster.allows("resent-commands") ? undefined : cluster.taken.at(-1);
  const isCopy = ({ text }: Message): boolean => latest !== undefined && text.includes(JSON.stringify(latest.command));
  const sent = (from: NodeId, to: NodeId): Message[] =>
    requests.seen.filter((each) => each.from === from && each.to === to);
  return members.flatMap((from) =>
    members.map((to) => ({
      from,
      to,
      count: sent(from, to).length,
      copies: sent(from, to).filter(isCopy).length,
      // The count may start just before or after a heartbeat.
      least: from === leader && to !== leader ? Math.max(1, seconds - 1) : 0,
      most: heartbeatLimit(seconds).most,
    })),
  );
}
