/**
 * Tests whether we inferred a student's `success` and `votedFor` fields correctly. It compares the successes that we
 * read with what leaders do next, and the saved votes with those that are cast. The diagnosis ignores a field that
 * fails these checks (check.ts).
 */
import { parseJson } from "../../../engine/trace/json-text";
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import type { VoteRequest, AppendRequest } from "../message";
import type { ParsedRun } from "../parsing/parsed-run";
import { check, type Check } from "./check";
import { scalarsIn } from "../parsing/json";

/**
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
