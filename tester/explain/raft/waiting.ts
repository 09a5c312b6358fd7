/**
 * For the report on a Raft run that made no progress, finds what each server and each clerk (client) was waiting
 * for at the end.
 */
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import { absencesAt, type Absence } from "../absent-servers";
import { isAboutProgress } from "../ranking";
import { maxBy } from "../search-lists";
import { UNDER_WAY_US, type NodeEvent } from "../trace-index";
import { isVoteCall } from "./detectors/elections/vote-calls";
import { appliedBy, type ObservedNode } from "./observed-node";
import type { World } from "./world";

/** Another server, and why it can't talk to the waiting one at the end, if so. */
export interface Peer {
  id: NodeId;
  absence: Absence | undefined;
}

/** A node's state at the end, which began at `sinceUs`. `term` and `applied` are its current ones. */
export type RaftWait = { server: NodeId; sinceUs: number } & (
  | { kind: "down" | "paused" }
  | { kind: "leader"; term: number; applied: number; silentPeers: Peer[] }
  | { kind: "former-leader"; term: number; applied: number; ledTerm: number }
  | { kind: "candidate" | "former-candidate"; term: number; electionTerm: number }
  | { kind: "leaderless"; term: number; applied: number }
  /** A "follower" is in the usual gap between two heartbeats. The leader of an "abandoned" server has gone silent. */
  | { kind: "follower" | "abandoned"; term: number; applied: number; leader: Peer }
  | { kind: "clerk"; invoke: EventOf<"invoke">; requests: number; lastReply: EventOf<"answer"> }
);

/** The demands that limit an amount. Nobody waits for anything when they fail. */
const LIMITS = ["traffic", "state-size", "snapshot-size"];

/** Finds what each server was waiting for at the end of a stuck run. */
export function findWaits(world: World, violation: Violation): RaftWait[] {
  if (!isAboutProgress(violation) || LIMITS.includes(violation.law)) return [];
  const servers = [...world.observedNodes.values()].filter(({ id }) => id < world.servers).sort((a, b) => a.id - b.id);
  return [...servers.map((server) => findServerWait(server, world)), ...findWaitingClerks(world)];
}

/** Finds the clerks with an unfinished operation, and the last reply that each received. */
function findWaitingClerks(world: World): RaftWait[] {
  const open = new Map<number, EventOf<"invoke">>();
  for (const event of world.events) {
    if (event.kind === "invoke") open.set(event.operation, event);
    if (event.kind === "ok") open.delete(event.operation);
  }
  return [...open.values()].flatMap((invoke): RaftWait[] => {
    const { n, server, atUs } = invoke;
    const calls = world.allCalls.filter(({ send }) => send.server === server && send.n > n);
    const lastReply = calls.findLast(({ isReturned }) => isReturned)?.answer;
    return lastReply ? [{ kind: "clerk", server, sinceUs: atUs, invoke, requests: calls.length, lastReply }] : [];
  });
}

function findServerWait(server: ObservedNode, world: World): RaftWait {
  const { id, term, isLeader, isUp } = server;
  const sinceLast = (kind: NodeEvent["kind"]) => world.last(id, kind)?.atUs ?? 0;
  if (!isUp) return { kind: "down", server: id, sinceUs: sinceLast("crash") };
  if (world.isPausedAtEnd(id)) return { kind: "paused", server: id, sinceUs: sinceLast("pause") };
  if (!isLeader) return findNonLeaderWait(server, world);
  const silentPeers = findSilentPeers(server, world);
  return { kind: "leader", server: id, sinceUs: sinceLast("state"), term, applied: appliedBy(server), silentPeers };
}

/** Goes by what happened last: the server led, ran for election, or heard from a leader. */
function findNonLeaderWait(server: ObservedNode, world: World): RaftWait {
  const { id, term } = server;
  const heard = findLastLeaderMessage(world, id);
  const election = lastElection(world, server);
  const led = world.eventsOf("state", id).findLast(({ isLeader }) => isLeader);
  const latest = maxBy([heard, election, led], (event) => event?.atUs ?? -1);
  const now = { server: id, term, applied: appliedBy(server), sinceUs: (latest ?? world.last(id, "boot"))?.atUs ?? 0 };
  if (led && latest === led) return { kind: "former-leader", ...now, ledTerm: led.term };
  if (election && latest === election) {
    const kind = election.term === term ? "candidate" : "former-candidate";
    return { kind, ...now, electionTerm: election.term };
  }
  if (heard === undefined) return { kind: "leaderless", ...now };
  const kind = isLedBy(server, heard, world) ? "follower" : "abandoned";
  return { kind, ...now, leader: peerOf(world, id, heard.from) };
}

/** Whether the sender of a server's last message from a leader still leads its term, and is in touch with it. */
function isLedBy({ id, term }: ObservedNode, heard: EventOf<"deliver">, world: World): boolean {
  const sender = world.server(heard.from);
  return sender.isLeader && sender.term === term && isInTouch(world, id, heard.from, heard);
}

/** Whether `peer` can talk to server `id` at the end of the run, and its last message has only just arrived. */
function isInTouch(world: World, id: NodeId, peer: NodeId, last: NodeEvent | undefined): boolean {
  const endUs = world.events[world.events.length - 1].atUs;
  return last !== undefined && endUs - last.atUs <= UNDER_WAY_US && peerOf(world, id, peer).absence === undefined;
}

/** Returns `peer` as server `id` sees it at the end of the run. */
function peerOf({ events }: World, id: NodeId, peer: NodeId): Peer {
  return { id: peer, absence: absencesAt(events, events.length, id).get(peer) };
}

/** Returns the arrival of the last message from a leader. A message from an older term is no sign of a leader. */
function findLastLeaderMessage(world: World, id: NodeId): EventOf<"deliver"> | undefined {
  const states = world.eventsOf("state", id);
  const reportedTermBefore = (n: number) => states.findLast((state) => state.n < n)?.term ?? 0;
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
  const own = world.allCalls.filter((call) => call.send.server === id && call.incarnation === incarnation);
  const last = own.findLast(isVoteCall);
  return last && { atUs: last.send.atUs, term: last.request.term };
}

/** Lists the peers that haven't replied to the leader's last request, unless they replied to another just before. */
function findSilentPeers({ id, incarnation }: ObservedNode, world: World): Peer[] {
  const open = new Map<NodeId, boolean>();
  for (const { send, isSettled, incarnation: callIncarnation } of world.calls.values()) {
    if (send.server === id && callIncarnation === incarnation && send.to !== id) open.set(send.to, isSettled !== true);
  }
  return [...open].flatMap(([peer, isOpen]) => {
    const lastReply = world.eventsOf("return", id).findLast(({ from }) => from === peer);
    return isOpen && !isInTouch(world, id, peer, lastReply) ? peerOf(world, id, peer) : [];
  });
}
