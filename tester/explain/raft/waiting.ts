/**
 * For the report on a Raft run that made no progress, describes what each server and each clerk (client) was waiting
 * for at the end, such as `waits for the next message from its leader S1`.
 */
import { counted } from "../../base/text/counted";
import type { Violation } from "../../laws/violation";
import { brief } from "../../engine/trace/brief";
import type { EventOf, NodeId } from "../../engine/trace/event";
import { absencesAt } from "../absent-servers";
import type { ServerWait } from "../diagnosis";
import { isAboutProgress } from "../ranking";
import { appliedBy, type ObservedNode } from "./observed-node";
import type { World } from "./world";
import { isVoteCall } from "./detectors/elections/vote-calls";
import { UNDER_WAY_US, type NodeEvent } from "../trace-index";

/** Describes what each server was waiting for at the end of a stuck run. */
export function describeWaits(world: World, violation: Violation): ServerWait[] {
  if (!isAboutProgress(violation) || ["traffic", "state-size", "snapshot-size"].includes(violation.law)) {
    return [];
  }
  const servers = [...world.observedNodes.values()].filter(({ id }) => id < world.servers).sort((a, b) => a.id - b.id);
  return [...servers.map((server) => describeServerWait(server, world)), ...describeWaitingClerks(world)];
}

/** Describes the clerks with an unfinished operation, and the last reply that each received. */
function describeWaitingClerks(world: World): ServerWait[] {
  const open = new Map<number, EventOf<"invoke">>();
  for (const event of world.events) {
    if (event.kind === "invoke") open.set(event.operation, event);
    if (event.kind === "ok") open.delete(event.operation);
  }
  return [...open.values()].flatMap(({ n, server, atUs, op, key, args }) => {
    const calls = [...world.calls.values()].filter(({ send }) => send.server === server && send.n > n);
    const last = calls.findLast(({ isReturned }) => isReturned);
    if (last === undefined) return [];
    const to = world.name(last.send.to);
    const text = `waits for its ${op} of ${args ?? JSON.stringify(key)}`;
    const background = `sent ${counted(calls.length, "request")}, and ${to} last replied ${brief(last.answer!.reply)}`;
    return [{ server, sinceUs: atUs, text, background }];
  });
}

function describeServerWait(server: ObservedNode, world: World): ServerWait {
  const { id, term, isLeader, isUp } = server;
  const sinceLast = (kind: NodeEvent["kind"]): number => world.last(id, kind)?.atUs ?? 0;
  if (!isUp) return { server: id, sinceUs: sinceLast("crash"), text: "is down" };
  if (world.isPausedAtEnd(id)) return { server: id, sinceUs: sinceLast("pause"), text: "is paused" };
  if (isLeader) {
    const background = `applied up to index ${appliedBy(server)}${listSilentPeers(server, world)}`;
    return { server: id, sinceUs: sinceLast("state"), text: `leads term ${term}`, background };
  }
  return describeNonLeaderWait(server, world);
}

function describeNonLeaderWait(server: ObservedNode, world: World): ServerWait {
  const { id, term } = server;
  const currentState = `now in term ${term}, applied up to index ${appliedBy(server)}`;
  const bootUs = world.last(id, "boot")?.atUs ?? 0;
  const leaderMessage = findLastLeaderMessage(world, id);
  const election = lastElection(world, server);
  const led = world.eventsOf("state", id).findLast((state) => state.isLeader);
  if (led !== undefined && led.atUs > Math.max(election?.atUs ?? -1, leaderMessage?.atUs ?? -1)) {
    const text = `led term ${led.term}`;
    return { server: id, sinceUs: led.atUs, text, background: `has no leader; ${currentState}` };
  }
  if (election !== undefined && election.atUs > (leaderMessage?.atUs ?? -1)) {
    const currentCandidacy = { text: `is a candidate in term ${term}` };
    const pastCandidacy = {
      text: `ran for election in term ${election.term}`,
      background: `has no leader; now in term ${term}`,
    };
    return { server: id, sinceUs: election.atUs, ...(election.term === term ? currentCandidacy : pastCandidacy) };
  }
  if (leaderMessage === undefined)
    return { server: id, sinceUs: bootUs, text: "has not heard from a leader", background: currentState };
  return {
    server: id,
    sinceUs: leaderMessage.atUs,
    text: describeWaitForLeader(server, leaderMessage, world),
    background: currentState,
  };
}

/**
 * Distinguishes the usual gap between two heartbeats from a leader's silence. `leaderMessage` is the last message from
 * a leader.
 */
function describeWaitForLeader({ id, term }: ObservedNode, leaderMessage: EventOf<"deliver">, world: World): string {
  const leader = nameWithAbsence(world, leaderMessage.from, id);
  const sender = world.server(leaderMessage.from);
  const isLed = sender.isLeader && sender.term === term && isInTouch(world, id, leaderMessage.from, leaderMessage);
  return isLed ? `waits for the next message from its leader ${leader}` : `last heard from leader ${leader}`;
}

/** Whether `peer` can talk to server `id` at the end of the run, and its last message has only just arrived. */
function isInTouch({ events }: World, id: NodeId, peer: NodeId, last: NodeEvent | undefined): boolean {
  if (last === undefined || events.at(-1)!.atUs - last.atUs > UNDER_WAY_US) return false;
  return !absencesAt(events, events.length, id).has(peer);
}

/** Returns `S1`, or `S1 (paused)` if it can't talk to `from` at the end of the run. */
function nameWithAbsence(world: World, id: NodeId, from: NodeId): string {
  const absence = absencesAt(world.events, world.events.length, from).get(id);
  return absence === undefined ? world.name(id) : `${world.name(id)} (${absence})`;
}

/** Returns the arrival of the last message from a leader. A message from an older term is no sign of a leader. */
function findLastLeaderMessage(world: World, id: NodeId): EventOf<"deliver"> | undefined {
  const states = world.eventsOf("state", id);
  const reportedTermBefore = (n: number): number => states.findLast((state) => state.n < n)?.term ?? 0;
  return world.eventsOf("deliver", id).findLast(({ call, n }) => {
    const { request, isByLeader } = world.calls.get(call) ?? {};
    return request === undefined ? isByLeader : request.kind !== "vote" && request.term >= reportedTermBefore(n);
  });
}

/**
 * Returns the server's last election in this incarnation. Earlier ones don't count, because a server restarts as a
 * follower.
 */
function lastElection(world: World, { id, incarnation }: ObservedNode): { atUs: number; term: number } | undefined {
  const own = [...world.calls.values()].filter((call) => call.send.server === id && call.incarnation === incarnation);
  const last = own.findLast(isVoteCall);
  return last && { atUs: last.send.atUs, term: last.request.term };
}

/** Lists the peers that haven't replied to the leader's last request, unless they replied to another just before. */
function listSilentPeers({ id, incarnation }: ObservedNode, world: World): string {
  const open = new Map<NodeId, boolean>();
  for (const { send, isSettled, incarnation: callIncarnation } of world.calls.values()) {
    if (send.server === id && callIncarnation === incarnation && send.to !== id) open.set(send.to, isSettled !== true);
  }
  const names = [...open].flatMap(([peer, isOpen]) => {
    const lastReply = world.eventsOf("return", id).findLast(({ from }) => from === peer);
    return isOpen && !isInTouch(world, id, peer, lastReply) ? nameWithAbsence(world, peer, id) : [];
  });
  return names.length === 0 ? "" : `; no reply from ${names.sort().join(", ")} to its last request`;
}
