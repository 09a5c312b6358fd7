/** Counts the requests that healthy servers send while they get no work. */
import { Demands, type Counted } from "../../../engine/cluster/demands";
import { COPIES_MAX, COUNTED_SECONDS, heartbeatLimit } from "../../../engine/cluster/idle-limits";
import type { Message } from "../../../engine/net/message";
import type { NodeId, ScriptContext } from "../../scripting/kit";

/** The requests that one server has sent to another while they were counted, and the limits for that time. */
export interface Traffic {
  from: NodeId;
  to: NodeId;
  count: number;
  /** How many of them carry the latest command, which every healthy server has already. */
  copies: number;
  least: number;
  most: number;
}

/** Returns a function that tells whether a healthy server's term or role has changed since this call. */
export function watchTerms({ cluster }: ScriptContext): () => boolean {
  const states = cluster.healthy()!.map((id) => cluster.server(id));
  const before = states.map(({ term, isLeader }) => ({ term, isLeader }));
  return () => states.some(({ term, isLeader }, i) => term !== before[i].term || isLeader !== before[i].isLeader);
}

/**
 * Counts the requests on each link from the healthy servers, by default to each other. Returns no link if they held an
 * election meanwhile.
 */
export async function countTraffic(
  context: ScriptContext,
  seconds: number,
  receivers: readonly NodeId[] = context.cluster.healthy()!,
): Promise<Traffic[]> {
  const { cluster } = context;
  const members = cluster.healthy()!;
  const leader = cluster.claimant(members);
  const requests = cluster.capture({ from: members, to: receivers, part: "request" });
  const hasElection = await cluster.until(watchTerms(context), seconds * 1_000);
  requests.close();
  if (hasElection || leader === undefined) return [];
  const latest = cluster.allows("resent-commands") ? undefined : cluster.taken.at(-1);
  const isCopy = ({ text }: Message): boolean => latest !== undefined && text.includes(JSON.stringify(latest.command));
  const sent = (from: NodeId, to: NodeId): Message[] =>
    requests.seen.filter((each) => each.from === from && each.to === to);
  return members.flatMap((from) =>
    receivers.map((to) => ({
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

export function isWithinLimits({ count, copies, least, most }: Traffic): boolean {
  return least <= count && count <= most && copies <= COPIES_MAX;
}

export function describeTraffic({ cluster }: ScriptContext, { from, to }: Traffic): Counted {
  const text = `messages from ${cluster.name(from)} to ${cluster.name(to)} in ${COUNTED_SECONDS} idle seconds`;
  return { text, unit: "messages", link: { from, to }, isIdle: true };
}

/** Requires heartbeats at the usual rate, without old commands. Returns false if an election came between. */
export async function demandIdleTraffic(context: ScriptContext): Promise<boolean> {
  const demands = new Demands(context.cluster);
  const links = await countTraffic(context, COUNTED_SECONDS);
  for (const link of links) {
    const { count, copies, least, most } = link;
    const what = describeTraffic(context, link);
    const withCommand = { ...what, text: `${what.text} with an applied command` };
    demands.atMost(COPIES_MAX, copies, withCommand, "send each command to each peer about once");
    demands.atLeast(least, count, what, "a follower that gets no heartbeats starts an election");
    demands.atMost(most, count, what, heartbeatLimit(COUNTED_SECONDS).why);
  }
  return links.length > 0;
}
