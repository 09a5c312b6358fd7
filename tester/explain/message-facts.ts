/**
 * Finds facts about the messages at the end of a stuck Viewstamped Replication or Paxos run, for its failure report:
 * what the servers sent recently, or when a follower last heard from its leader.
 */
import { listed } from "../base/text/shown";
import { counted } from "../base/text/counted";
import { brief } from "../engine/trace/brief";
import { methodName, formatSeconds } from "../engine/trace/event";
import type { Violation } from "../laws/violation";
import type { Fact } from "./diagnosis";
import { RECENT_US, type TraceIndex } from "./trace-index";

/** The requests whose handlers return nothing in the starter code. */
const UNANSWERED: readonly string[] = ["commit", "startViewChange", "doViewChange"];

/**
 * Returns the facts that suit the unmet demand. "calm" demands that a working leader stays in office. The other names
 * are demands for a leader, a common term, agreement on a command, and recovery.
 */
export function collectMessageFacts(run: TraceIndex, violation: Violation): Fact[] {
  if (violation.law === "calm") return describeLastContact(run);
  return ["leader", "same-term", "agreement", "recovery"].includes(violation.law)
    ? describeRecentCalls(run, violation)
    : [];
}

/** Counts the recent requests by method, and quotes the last reply for the most frequent method. */
function describeRecentCalls({ calls, servers, name }: TraceIndex, { atUs }: Violation): Fact[] {
  const recent = [...calls.values()].filter(({ send }) => send.server < servers && send.atUs > atUs - RECENT_US);
  const groups = [...Map.groupBy(recent, ({ send }) => send.method).values()];
  groups.sort((a, b) => b.length - a.length);
  const counts = groups.slice(0, 5).map((same) => counted(same.length, `${methodName(same[0].send.method)} message`));
  const sent = { kind: "recent-calls", text: `In the last 2 s, the servers sent ${listed(counts) || "nothing"}.` };
  const answeredGroup = groups.find(([{ send }]) => !UNANSWERED.includes(methodName(send.method)));
  const last = answeredGroup?.findLast(({ answer }) => answer !== undefined);
  if (last === undefined) return [sent];
  const { send, answer } = last;
  const request = `${methodName(send.method)} ${brief(send.args, 60)}`;
  const text = `${name(send.to)} replied to ${request} with ${brief(answer!.reply, 40)}.`;
  return [sent, { kind: "last-answer", text }];
}

/** Finds the first follower that moved on to a later term, and reports when it had last heard from its old leader. */
function describeLastContact(run: TraceIndex): Fact[] {
  const states = run.eventsOf("state");
  const leader = states.findLast(({ isLeader, term }) => isLeader && states.some((other) => other.term > term));
  const termChange = leader && states.find(({ n, term }) => n > leader.n && term > leader.term);
  if (leader === undefined || termChange === undefined || termChange.server === leader.server) return [];
  const received = run
    .eventsOf("deliver", termChange.server, leader.n, termChange.n)
    .filter(({ from }) => from === leader.server);
  const [follower, oldLeader] = [termChange.server, leader.server].map(run.name);
  const last =
    received.length === 0
      ? `It had received no request from ${oldLeader}.`
      : `It had last heard from ${oldLeader} at ${formatSeconds(received.at(-1)!.atUs)}.`;
  return [
    {
      kind: "last-heard",
      text: `${follower} stopped following ${oldLeader} at ${formatSeconds(termChange.atUs)}. ${last}`,
    },
  ];
}
