/**
 * Finds a server that acts as if the voters differed from those in its own saved log. This applies to Lab 6, where the
 * cluster's membership changes. The failure report lists this fact before the others.
 */
import type { NodeId, TraceEvent } from "../../../engine/trace/event";
import { Majority } from "../../../engine/trace/majority";
import { parseVoterChange, type Voters } from "../../../engine/trace/voters";
import { absencesAt } from "../../absent-servers";
import type { Cited } from "../../finding";
import { isAboutProgress } from "../../ranking";
import { isVoteCall } from "../detectors/elections/vote-calls";
import { appliedBy, type ObservedCall, type ObservedNode } from "../observed-node";
import { termOfEntry } from "../saved-state";
import { type Ending, confirmedBy } from "./ending";
import type { Violation } from "../../../laws/violation";
import { votersAtStart } from "../../../protocols/protocols";
import type { TraceIndex } from "../../trace-index";

export type VoterMismatch = Cited & {
  kind: "other-voters";
  server: NodeId;
  voters: Majority["voters"];
  /** Whether a change in the saved log names the voters. Otherwise they are those at `snapshotEnd`, which may be 0. */
  isLogged: boolean;
  snapshotEnd: number;
  deviation: Deviation;
};

/** What a server did that its voters don't explain. */
export type Deviation =
  | { kind: "voters-not-called"; missing: NodeId[]; called: NodeId[] }
  | { kind: "majority-not-applied"; index: number; holders: NodeId[]; strangers: NodeId[] }
  | { kind: "voters-not-asked"; term: number; missing: NodeId[]; called: NodeId[] }
  | { kind: "majority-not-won"; term: number; votes: NodeId[] }
  | { kind: "won-with-too-few"; votes: NodeId[] }
  | { kind: "applied-with-too-few"; index: number; holders: NodeId[] };

/** A server, and the newest voters in its saved log or snapshot. */
interface Member {
  server: ObservedNode;
  savedVoters: Majority;
  /** Its requests since its last boot. */
  sent: readonly ObservedCall[];
}

/** The check for each violated law. `Majority.isMadeBy` says whether some servers are a majority of the voters. */
const CHECKS = new Map([
  ["elected-by-a-majority", checkWin],
  ["committed-by-a-majority", checkCommit],
]);

/**
 * Returns at most one fact. If the run is stuck, it checks every reachable server, leaders first. Otherwise it checks
 * only the server that violated the law. `ending` is a view of the run up to its failure, in which "recent" means the
 * last 2 s.
 */
export function findVoterMismatch(ending: Ending): VoterMismatch[] {
  const { world, events, violation } = ending;
  if (!world.voters.haveChanged) return [];
  const isStuck = isAboutProgress(violation);
  const absent = absencesAt(events, events.length, violation.servers[0]);
  const suspects = ending.up.filter(({ id }) => (isStuck ? !absent.has(id) : id === violation.servers[0]));
  for (const server of suspects.sort((a, b) => Number(b.isLeader) - Number(a.isLeader))) {
    const { id, savedLog, incarnation } = server;
    if (savedLog === undefined || savedLog.entries.some(({ command }) => command === undefined)) continue;
    const logged = savedLog.entries.map(({ command }) => parseVoterChange(command!)).findLast(Boolean);
    // Without a change in the log, the voters are those that were committed when the snapshot ended, or the initial
    // ones.
    const savedVoters = logged
      ? new Majority(logged)
      : world.voters.history.findLast(({ index }) => index <= savedLog.base)!.majority;
    const sent = ending.rpcs.filter((call) => call.send.server === id && call.incarnation === incarnation);
    const check = isStuck ? (server.isLeader ? checkStuckLeader : checkStuckCandidate) : CHECKS.get(violation.law);
    const deviation = check?.(ending, { server, savedVoters, sent });
    if (deviation === undefined) continue;
    const source = { voters: savedVoters.voters, isLogged: logged !== undefined, snapshotEnd: savedLog.base };
    return [{ kind: "other-voters", server: id, ...source, deviation, nodes: [id] }];
  }
  return [];
}

/**
 * Checks a stable leader for two things: it sends nothing to one of its voters, or it doesn't apply an entry of its
 * term that a majority of its voters confirmed.
 */
function checkStuckLeader(ending: Ending, member: Member): Deviation | undefined {
  const { server, savedVoters, sent } = member;
  if (ending.hasJustChanged(server)) return undefined;
  // A leader may wait for a reply before it sends again.
  const receivers = receiversOf(sent.filter(({ send, isSettled }) => ending.isRecent(send) || !isSettled));
  const missing = savedVoters.voters.filter((id) => id !== server.id && !receivers.includes(id));
  if (missing.length > 0 && receivers.length > 0) return { kind: "voters-not-called", missing, called: receivers };
  const index = Math.max(0, ...sent.filter(({ send }) => !ending.isRecent(send)).map(confirmedBy));
  const holders = holdersOf(member, index);
  const isDue = index > appliedBy(server) && termOfEntry(server.savedLog!, index) === server.term;
  if (!isDue || !savedVoters.isMadeBy(holders)) return undefined;
  const strangers = receivers.filter((id) => !savedVoters.voters.includes(id));
  return { kind: "majority-not-applied", index, holders, strangers };
}

/** Checks the server's last finished election. In the current one, requests may still be on their way. */
function checkStuckCandidate(ending: Ending, member: Member): Deviation | undefined {
  const { server, savedVoters, sent } = member;
  const last = sent
    .filter(isVoteCall)
    .findLast(({ request, send }) => request.term < server.term && ending.isRecent(send));
  if (last === undefined || server.led.has(last.request.term)) return undefined;
  const { term } = last.request;
  const receivers = receiversOf(sent.filter(({ request }) => request?.kind === "vote" && request.term === term));
  const missing = savedVoters.voters.filter((id) => id !== server.id && !receivers.includes(id));
  if (missing.length > 0) return { kind: "voters-not-asked", term, missing, called: receivers };
  const votes = votesOf(ending, member, term);
  return savedVoters.isMadeBy(votes) ? { kind: "majority-not-won", term, votes } : undefined;
}

function checkWin(ending: Ending, member: Member): Deviation | undefined {
  const votes = votesOf(ending, member, member.server.term);
  return member.savedVoters.isMadeBy(votes) || !ending.world.canReadVoteReplies
    ? undefined
    : { kind: "won-with-too-few", votes };
}

function checkCommit(ending: Ending, member: Member): Deviation | undefined {
  const last = ending.events[ending.violation.n];
  if (last.kind !== "apply" || !member.server.isLeader || !ending.world.canReadAppendReplies) return undefined;
  const holders = holdersOf(member, last.index);
  return member.savedVoters.isMadeBy(holders)
    ? undefined
    : { kind: "applied-with-too-few", index: last.index, holders };
}

/** Returns the voters whose votes reached a candidate within its term, including itself. */
function votesOf(ending: Ending, { server: { id }, savedVoters, sent }: Member, term: number): NodeId[] {
  const termByThen = ({ n }: TraceEvent): number | undefined => ending.eventsOf("state", id, 0, n).at(-1)?.term;
  const granted = sent
    .filter(isVoteCall)
    .filter(({ request, reply, isReturned }) => request.term === term && reply?.isSuccess && isReturned);
  return savedVoters.votersAmong(
    receiversOf(
      granted.filter((call) => termByThen(ending.returnOf(call)!) === term),
      id,
    ),
  );
}

/** Returns the voters that have confirmed an index to a leader in its term, including itself. */
function holdersOf({ server, savedVoters, sent }: Member, index: number): NodeId[] {
  const confirmations = sent.filter(
    (call) => call.request?.term === server.term && call.isReturned && confirmedBy(call) >= index,
  );
  return savedVoters.votersAmong(receiversOf(confirmations, server.id));
}

function receiversOf(calls: readonly ObservedCall[], ...more: NodeId[]): NodeId[] {
  return [...new Set([...more, ...calls.map(({ send }) => send.to)])].sort((a, b) => a - b);
}

export interface VoterHistory {
  /** The last committed voters, and the index of their change. It is 0 for those at the start. */
  committed: Voters["history"][number];
  /** A change after that one. */
  later: (Voters["changes"][number] & { isOpen: boolean }) | undefined;
}

/** Finds who the voters were, and which change was open or lost. Returns undefined if no leader has accepted one. */
export function findVoterHistory(run: TraceIndex, violation: Violation): VoterHistory | undefined {
  const voters = votersAtStart(run.events);
  if (!voters.mayChange) return undefined;
  // Skip the turn of the violation, which may have wrongly accepted or committed a change.
  const last = run.events.at(violation.n);
  const violatingTurnStart = (last && run.turnOf(last)?.trigger.n) ?? violation.n;
  for (const event of run.events.slice(0, violatingTurnStart)) voters.see(event);
  return voters.haveChanged
    ? { committed: voters.history.at(-1)!, later: findLaterChange(voters, violation) }
    : undefined;
}

/** Finds a change after the last committed one. It prefers the newest change of a server in the violation. */
function findLaterChange({ changes, open, history }: Voters, { servers }: Violation): VoterHistory["later"] {
  const later = changes.filter(({ index }) => index > history.at(-1)!.index && index < Infinity);
  const change = later.findLast(({ server }) => servers.includes(server)) ?? later.at(-1);
  return change && { ...change, isOpen: open.includes(change) };
}
