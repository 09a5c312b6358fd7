/**
 * Tests whether we inferred the index fields of a student's Raft requests correctly, by comparing the values that we
 * read with what their senders and receivers do. The diagnosis ignores a field that fails these checks (check.ts).
 *
 * `check(context, isFit)` records one comparison. `evidence` holds what the tester saw for itself, whatever the
 * student's formats: the terms, the applied commands and the snapshots. The maps of checks are keyed so that a repeated
 * message counts only once.
 */
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import { isKind } from "../../search-lists";
import { endOf, type AppendRequest, type LogEnd, type VoteRequest } from "../message";
import type { ParsedRun } from "../parsing/parsed-run";
import { lastIndex, type SavedState } from "../saved-state";
import { check, type Check } from "./check";
import { parseJson } from "../../../engine/trace/json-text";
import { scalarsIn } from "../parsing/json";

/**
 * Checks our reading of prevLogIndex. Accepted entries should be at the indices where they are applied, and a log with
 * no entries should end at index 0.
 */
export function prevIndexChecks(parsed: ParsedRun): Check[] {
  const checks = new Map<string, Check>();
  for (const event of parsed.events) {
    const request = event.kind === "answer" ? acceptedRequestOf(event, parsed) : undefined;
    if (request === undefined) continue;
    const { prevLogIndex: prev, prevLogTerm, entries, term } = request;
    if (checks.size === 0 && prevLogTerm === 0) checks.set("", check("empty-log", prev === 0));
    const key = `${term} ${prev}`;
    const isPlaced = checks.has(key) ? undefined : parsed.evidence.isPlacedAfter(prev, entries);
    if (isPlaced !== undefined) checks.set(key, check("entries", isPlaced));
  }
  return [...checks.values()];
}

function acceptedRequestOf(answer: EventOf<"answer">, { messages, replies }: ParsedRun): AppendRequest | undefined {
  const request = messages.requestOf(answer.call);
  return request?.kind === "append" && replies.read(answer).isSuccess !== false ? request : undefined;
}

/** A commit index should be 0 until a leader sends entries, and later reach what both sender and receiver apply. */
export function commitChecks({ events, messages, evidence }: ParsedRun): Check[] {
  const applies = new Set(events.flatMap((each) => (each.kind === "apply" ? `${each.server} ${each.index}` : [])));
  const checks = new Map<string, Check>();
  let areLogsEmpty = evidence.hasCommands;
  for (const send of events.filter(isKind("send"))) {
    const request = messages.requestOf(send.call);
    if (request?.kind !== "append" && request?.kind !== "heartbeat") continue;
    const { term, leaderCommit } = request;
    areLogsEmpty &&=
      request.kind === "heartbeat" ? !request.isLoaded : request.entries.length + request.prevLogTerm === 0;
    if (typeof leaderCommit !== "number") continue;
    if (areLogsEmpty && checks.size === 0) checks.set("", check("empty-log", leaderCommit === 0));
    // `applied` is a range, and this is its upper end: the most that the sender may have applied when it built the
    // request.
    const [, applied] = evidence.at(send.n).applied;
    // One fit for each key is enough, because a leader may tell a slow follower a lower commit index. A value that is
    // more than 1 too low says nothing about the encoding, so it is skipped.
    const key = `${term} ${applied}`;
    if (applies.has(`${send.to} ${applied}`) && leaderCommit >= applied - 1 && checks.get(key)?.result !== "fits")
      checks.set(key, check("entries", leaderCommit >= applied));
  }
  return [...checks.values()];
}

/** A snapshot's index should be one that a service gave to that snapshot, or received with it. */
export function snapshotIndexChecks({ events, messages, evidence }: ParsedRun): Check[] {
  const checks = new Map<number, Check>();
  for (const event of evidence.snapshots.size === 0 ? [] : events) {
    const request = event.kind === "send" ? messages.requestOf(event.call) : undefined;
    if (request?.kind !== "install") continue;
    const { lastIncludedIndex: index, texts } = request;
    const endsOfThisSnapshot = texts.flatMap((text) => evidence.endsOf(text));
    const ends = endsOfThisSnapshot.length > 0 ? endsOfThisSnapshot : [...evidence.snapshots];
    if (ends.some((end) => isNear(index, end))) checks.set(index, check("snapshot", ends.includes(index)));
  }
  return [...checks.values()];
}

/** A candidate's last index should be the end of its saved log or, without one, of the entries that it has accepted. */
export function lastIndexChecks(parsed: ParsedRun, read: (state: string) => SavedState | undefined): Check[] {
  return collectReportedLogEnds(parsed).flatMap(({ index, term, state = "", accepted = 0 }) => {
    const disk = read(state);
    const end = disk === undefined ? accepted : lastIndex(disk);
    if (end === 0 && term === 0) return check("empty-log", index === 0);
    return end > 0 && term > 0 && isNear(index, end) ? check("entries", index === end) : [];
  });
}

/** The end of the log that a candidate reports, with its last save and the last index that it has accepted. */
interface ReportedLogEnd extends LogEnd {
  state: string | undefined;
  accepted: number | undefined;
}

function collectReportedLogEnds(parsed: ParsedRun): ReportedLogEnd[] {
  const states = new Map<NodeId, string>();
  const accepted = new Map<NodeId, number>();
  const found = new Map<string, ReportedLogEnd>();
  for (const event of parsed.events.filter((each) => "server" in each)) {
    const { server } = event;
    if (event.kind === "save") states.set(server, event.state);
    if (event.kind === "started" && event.isLeader) accepted.set(server, event.index);
    const upTo = event.kind === "answer" ? endOf(acceptedRequestOf(event, parsed)) : undefined;
    if (upTo) accepted.set(server, upTo);
    const request = event.kind === "send" ? parsed.messages.requestOf(event.call) : undefined;
    if (request?.kind !== "vote" || request.log === undefined) continue;
    const key = `${server} ${request.log.index} ${request.log.term}`;
    if (!found.has(key)) found.set(key, { ...request.log, state: states.get(server), accepted: accepted.get(server) });
  }
  return [...found.values()];
}

/** Whether two numbers can name the same position: as an index from 0 or from 1, as a length, or as the next index. */
function isNear(one: number, other: number): boolean {
  return Math.abs(one - other) <= 1;
}

/**
 * Tests whether we inferred a student's `success` and `votedFor` fields correctly. It compares the successes that we
 * read with what leaders do next, and the saved votes with those that are cast. The diagnosis ignores a field that
 * fails these checks (check.ts).
 *
 * Checks our reading of `success`. After a success, a leader's next request shouldn't go back before that request's
 * prevLogIndex. If it does, the flag means something else to it, such as "your term is current", and another field
 * reports the mismatch. So the checks are grouped by which fields of the reply are set.
 */
export function successChecks({ events, messages, replies }: ParsedRun): Check[] {
  const answers = new Map<number, EventOf<"answer">>();
  /** The last reply that a leader received, if it was a success, keyed by `leader follower`. */
  const accepted = new Map<string, { request: AppendRequest; reply: string }>();
  const checks: Check[] = [];
  for (const event of events) {
    const request = "call" in event ? messages.requestOf(event.call) : undefined;
    if (request?.kind !== "append") continue;
    if (event.kind === "answer") answers.set(event.call, event);
    if (event.kind === "return") {
      const link = `${event.server} ${event.from}`;
      const answer = answers.get(event.call);
      if (answer && replies.read(answer).isSuccess) accepted.set(link, { request, reply: answer.reply });
      else accepted.delete(link);
    }
    if (event.kind !== "send") continue;
    const last = accepted.get(`${event.server} ${event.to}`);
    accepted.delete(`${event.server} ${event.to}`);
    if (last?.request.term === request.term && request.entries.length > 0)
      checks.push(check(fieldsInUse(last.reply), request.prevLogIndex >= last.request.prevLogIndex));
  }
  return checks;
}

/** Returns the paths of a reply's fields that are true or positive, joined by commas. */
function fieldsInUse(reply: string): string {
  return [...scalarsIn(parseJson(reply))].flatMap(([path, value]) => (Number(value) > 0 ? path : [])).join();
}

/**
 * Checks our reading of `votedFor`. A vote should be in the voter's saved state. A program may be correct without
 * saving it, for example if it votes only as it enters a term. A second vote in one term shows that the program really
 * lost its vote, which confirms our reading ("acted-on").
 */
export function savedVoteChecks(parsed: ParsedRun): Check[] {
  const states = new Map<NodeId, string>();
  const votes = new Map<string, NodeId>();
  const checks: Check[] = [];
  for (const event of parsed.events) {
    if (event.kind === "save") states.set(event.server, event.state);
    const vote = voteIn(event, parsed);
    if (vote === undefined || !("server" in event)) continue;
    const key = `${event.server} ${vote.term}`;
    if (votes.get(key) === vote.candidate) continue;
    const disk = parsed.savedStates.read(states.get(event.server) ?? "");
    if (votes.has(key)) checks.push({ context: "vote", result: "acted-on" });
    else if (disk?.term === vote.term && disk.votedFor !== undefined)
      checks.push(check("vote", disk.votedFor === vote.candidate));
    votes.set(key, vote.candidate);
  }
  return checks;
}

/** Returns the request that a server grants, or with which it votes for itself. Pre-votes don't count. */
function voteIn(event: TraceEvent, { messages, replies, evidence }: ParsedRun): VoteRequest | undefined {
  if (event.kind !== "send" && event.kind !== "answer") return undefined;
  const request = messages.requestOf(event.call);
  if (request?.kind !== "vote") return undefined;
  const isCast = event.kind === "send" ? evidence.at(event.n).term === request.term : replies.read(event).isSuccess;
  return isCast === true ? request : undefined;
}
