/**
 * Finds facts about the messages at the end of a stuck Viewstamped Replication or Paxos run, for its failure report:
 * what the servers sent recently, or when a follower last heard from its leader.
 */
import { methodName, type NodeId, type EventOf } from "../engine/trace/event";
import type { Violation } from "../laws/violation";
import type { Cited } from "./finding";
import { RECENT_US, type TraceIndex } from "./trace-index";

/** The requests whose handlers return nothing in the starter code. */
const UNANSWERED: readonly string[] = ["commit", "startViewChange", "doViewChange"];

export type MessageFact = Cited &
  /** The most frequent method comes first. */
  (
    | { kind: "recent-calls"; counts: { method: string; count: number }[] }
    | { kind: "last-answer"; send: EventOf<"send">; answer: EventOf<"answer"> }
    | { kind: "last-heard"; leader: NodeId; termChange: EventOf<"state">; heard: EventOf<"deliver"> | undefined }
  );

/**
 * Returns the facts that suit the unmet demand. "calm" demands that a working leader stays in office. The other names
 * are demands for a leader, a common term, agreement on a command, and recovery.
 */
export function collectMessageFacts(run: TraceIndex, violation: Violation): MessageFact[] {
  if (violation.law === "calm") return findLastContact(run);
  return ["leader", "same-term", "agreement", "recovery"].includes(violation.law)
    ? countRecentCalls(run, violation)
    : [];
}

/** Counts the recent requests by method, and finds the last reply for the most frequent method. */
function countRecentCalls({ calls, servers }: TraceIndex, { atUs }: Violation): MessageFact[] {
  const recent = [...calls.values()].filter(({ send }) => send.server < servers && send.atUs > atUs - RECENT_US);
  const groups = [...Map.groupBy(recent, ({ send }) => send.method).values()];
  groups.sort((a, b) => b.length - a.length);
  const counts = groups.slice(0, 5).map((same) => ({ method: same[0].send.method, count: same.length }));
  const sent: MessageFact = { kind: "recent-calls", counts };
  const answeredGroup = groups.find(([{ send }]) => !UNANSWERED.includes(methodName(send.method)));
  const last = answeredGroup?.findLast(({ answer }) => answer !== undefined);
  return last?.answer === undefined ? [sent] : [sent, { kind: "last-answer", send: last.send, answer: last.answer }];
}

/** Finds the first follower that moved on to a later term, and when it had last heard from its old leader. */
function findLastContact(run: TraceIndex): MessageFact[] {
  const states = run.eventsOf("state");
  const leader = states.findLast(({ isLeader, term }) => isLeader && states.some((other) => other.term > term));
  const termChange = leader && states.find(({ n, term }) => n > leader.n && term > leader.term);
  if (leader === undefined || termChange === undefined || termChange.server === leader.server) return [];
  const received = run
    .eventsOf("deliver", termChange.server, leader.n, termChange.n)
    .filter(({ from }) => from === leader.server);
  return [{ kind: "last-heard", leader: leader.server, termChange, heard: received.at(-1) }];
}
