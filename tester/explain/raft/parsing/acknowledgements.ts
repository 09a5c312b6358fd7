/**
 * Part of parsing a student's Raft messages for the diagnosis. Some followers acknowledge entries later, in a separate
 * message, and this module treats that message as the reply. A message's form is its method, plus its kind if the
 * method carries several.
 */
import { isTurn, splitIntoTurns } from "../../../engine/trace/turns";
import { parseJson } from "../../../engine/trace/json-text";
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import { MIN_SHARE, type Evidence } from "./evidence";
import { isInteger, scalarsIn, varies } from "./json";
import { endOf, type RaftRequest } from "../message";
import type { Messages } from "./messages";
import { rewriteAsReplies, isEmptyReply } from "./one-way";

/** A message from a follower to its leader that may be an acknowledgment. */
interface PossibleAcknowledgement {
  call: number;
  form: string;
  /** The message's integers, by JSON path. */
  numbers: ReadonlyMap<string, number>;
  /**
   * Maps the JSON path of each integer that equals an unanswered request's last index to that request's call number.
   */
  ends: ReadonlyMap<string, number>;
  /** The leader's request with the highest last index. */
  last: { end: number; call: number };
}

/**
 * Returns the trace with acknowledgments turned into replies, or the same array if there are none. Each replaces the
 * empty reply to the last request that ends at the acknowledged index. A form of message counts as an acknowledgment if
 * one of its fields usually equals a request's last index, and leaders commit up to that index when they receive the
 * message.
 *
 * @param evidence what the tester saw for itself, such as each server's term at each event
 */
export function withAcknowledgements(
  events: readonly TraceEvent[],
  servers: number,
  messages: Messages,
  evidence: Evidence,
): readonly TraceEvent[] {
  const candidates = findCandidates(events, servers, messages, evidence);
  if (candidates.size === 0) return events;
  const commits = collectCommits(events, candidates);
  const requestByAcknowledgement = new Map<number, number>();
  for (const sameForm of Map.groupBy(candidates.values(), ({ form }) => form).values()) {
    const path = findIndexPath(sameForm, commits);
    if (path === undefined) continue;
    for (const { call, numbers, ends, last } of sameForm) {
      // If a follower claims more entries than it was sent, treat the message as the reply to the request that went
      // furthest.
      const isBeyond = (numbers.get(path) ?? 0) > last.end;
      const request = isBeyond ? last.call : ends.get(path);
      if (request !== undefined) requestByAcknowledgement.set(call, request);
    }
  }
  return requestByAcknowledgement.size === 0
    ? events
    : rewriteAsReplies(events, requestByAcknowledgement, (call) => messages.formOf(call)!);
}

/**
 * Finds the possible acknowledgments, by call number: messages that aren't Raft requests, and that a follower sends to
 * a leader of its own term while it has unanswered entries from that leader.
 */
function findCandidates(
  events: readonly TraceEvent[],
  servers: number,
  messages: Messages,
  evidence: Evidence,
): ReadonlyMap<number, PossibleAcknowledgement> {
  const replied = new Set(
    events.flatMap((event) => (event.kind === "answer" && !isEmptyReply(event.reply) ? [event.call] : [])),
  );
  /** Keyed by `leader follower`. */
  const unansweredByLink = new Map<string, Unanswered>();
  const candidates = new Map<number, PossibleAcknowledgement>();
  for (const event of events) {
    if (event.kind === "deliver")
      noteDelivery(unansweredByLink, event, messages.requestOf(event.call), replied.has(event.call));
    if (event.kind !== "send" || event.server >= servers || messages.requestOf(event.call) !== undefined) continue;
    const unanswered = unansweredByLink.get(`${event.to} ${event.server}`);
    if (unanswered === undefined || unanswered.ends.size === 0 || unanswered.term !== evidence.at(event.n).term)
      continue;
    candidates.set(event.call, toPossibleAcknowledgement(event, messages.formOf(event.call)!, unanswered.ends));
  }
  return candidates;
}

/**
 * The requests from a leader's latest term that a follower hasn't replied to. `ends` maps a last index to a call
 * number.
 */
interface Unanswered {
  term: number;
  ends: Map<number, number>;
}

function noteDelivery(
  unansweredByLink: Map<string, Unanswered>,
  { from, server, call }: EventOf<"deliver">,
  request: RaftRequest | undefined,
  isReplied: boolean,
): void {
  const end = endOf(request);
  if (request === undefined || end === undefined) return;
  const known = unansweredByLink.get(`${from} ${server}`);
  const unanswered: Unanswered =
    known !== undefined && known.term >= request.term ? known : { term: request.term, ends: new Map() };
  unansweredByLink.set(`${from} ${server}`, unanswered);
  if (unanswered.term === request.term && !isReplied) unanswered.ends.set(end, call);
}

function toPossibleAcknowledgement(
  { call, args }: EventOf<"send">,
  form: string,
  ends: ReadonlyMap<number, number>,
): PossibleAcknowledgement {
  const numbers = [...scalarsIn(parseJson(args))].filter((each): each is [string, number] => isInteger(each[1]));
  const fitting = numbers.flatMap(([path, value]) => {
    const request = ends.get(value);
    return request === undefined ? [] : [[path, request] as const];
  });
  const end = Math.max(...ends.keys());
  return { call, form, numbers: new Map(numbers), ends: new Map(fitting), last: { end, call: ends.get(end)! } };
}

/** Returns the JSON path at which these messages, all of one form, report the last index received from the leader. */
function findIndexPath(
  sameForm: readonly PossibleAcknowledgement[],
  commits: ReadonlyMap<number, number>,
): string | undefined {
  const committing = sameForm.filter(({ call }) => commits.has(call));
  return [...new Set(sameForm.flatMap(({ ends }) => [...ends.keys()]))].find((path) => {
    const fitting = sameForm.filter(({ ends }) => ends.has(path));
    const hasSeveralValues = varies(fitting, ({ numbers }) => numbers.get(path));
    // Leaders must commit on receiving such messages, and usually no further than the index in the message.
    const explained = committing.filter(({ call, numbers }) => commits.get(call)! <= (numbers.get(path) ?? -1));
    const isCommitted = explained.length > 0 && explained.length >= MIN_SHARE * committing.length;
    return hasSeveralValues && fitting.length >= MIN_SHARE * sameForm.length && isCommitted;
  });
}

/** Returns the highest index that a server applies when it receives each possible acknowledgment. */
function collectCommits(
  events: readonly TraceEvent[],
  candidates: ReadonlyMap<number, PossibleAcknowledgement>,
): ReadonlyMap<number, number> {
  const commits = new Map<number, number>();
  for (const item of splitIntoTurns(events)) {
    if (!isTurn(item) || item.trigger.kind !== "deliver" || !candidates.has(item.trigger.call)) continue;
    const indices = item.effects.flatMap((each) => (each.kind === "apply" ? each.index : []));
    if (indices.length > 0) commits.set(item.trigger.call, Math.max(...indices));
  }
  return commits;
}
