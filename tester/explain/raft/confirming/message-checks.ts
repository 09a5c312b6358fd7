/**
 * Tests whether we inferred the index fields of a student's Raft requests correctly, by comparing the values that we
 * read with what their senders and receivers do. The diagnosis ignores a field that fails these checks (check.ts).
 *
 * `check(context, isFit)` records one comparison. `evidence` holds what the tester saw for itself, whatever the
 * student's formats: the terms, the applied commands and the snapshots. The maps of checks are keyed so that a repeated
 * message counts only once.
 */
import type { EventOf, NodeId } from "../../../engine/trace/event";
import { isKind } from "../../search-lists";
import { endOf, type AppendRequest, type LogEnd } from "../message";
import type { ParsedRun } from "../parsing/parsed-run";
import { lastIndex, type SavedState } from "../saved-state";
import { check, type Check } from "./check";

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
