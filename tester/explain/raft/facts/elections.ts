/**
 * Collects facts about why a Raft cluster fails to elect a leader, for the failure report. A fact is an observation
 * that names no cause, such as that no server ever asked for a vote.
 */
import type { TraceEvent, NodeId, EventOf } from "../../../engine/trace/event";
import type { Cited } from "../../finding";
import { pendingTimers } from "../../trace-index";
import type { ObservedNode, ObservedCall } from "../observed-node";
import { REPEATS_MIN, type Ending } from "./ending";
import { voteFacts, type VoteFact } from "./votes";

export type ElectionFact = Cited &
  (
    | { kind: "only-server"; term: number; isLeader: boolean }
    | { kind: "no-candidate"; term: number; hasTimers: boolean; fired: number }
    | { kind: "same-term"; candidate: NodeId; term: number; rounds: number }
    | { kind: "one-by-one"; send: EventOf<"send">; failed: EventOf<"noreply">; delayed: number }
    | { kind: "silent-server"; server: NodeId; role: FormerRole | undefined; since: TraceEvent; timers: TimerActivity }
  );

export interface FormerRole {
  hasLed: boolean;
  term: number;
}

/** What a server's timers have done since it last had a reason to wait. */
export type TimerActivity =
  | { kind: "none-pending" }
  | { kind: "cleared"; times: number }
  | { kind: "firing"; times: number; longestUs: number }
  | { kind: "waiting"; shortestUs: number };

/**
 * Collects the facts, the most telling first. `ending` is a view of the run up to its failure: `rpcs` are the calls
 * between servers, `up` are the running servers, and "recent" means the last 2 s. In
 * the trace, a timer is set by "arm", cleared by "disarm" and expires in "fire".
 */
export function electionFacts(ending: Ending): (ElectionFact | VoteFact)[] {
  if (ending.rpcs.length === 0) return [summarizeSilentCluster(ending)];
  const voteCalls = ending.rpcs.filter(({ request }) => request?.kind === "vote");
  const recent = voteCalls.filter(({ send }) => ending.isRecent(send));
  const waiting = ending.up.filter(({ id, isLeader }) => !isLeader && ending.violation.servers.includes(id));
  const silent = waiting.flatMap((server) => findSilence(ending, server)).slice(0, 1);
  return [
    ...findRepeatedTerm(ending, recent),
    ...findSequentialRequests(ending, recent),
    ...silent,
    ...voteFacts(ending, voteCalls),
  ];
}

function summarizeSilentCluster(ending: Ending): ElectionFact {
  const hasTimers = ending.eventsOf("arm").length > 0;
  const term = Math.max(0, ...ending.up.map((server) => server.term));
  const { id = 0, isLeader = false } = ending.up.at(0) ?? {};
  const fired = ending.eventsOf("fire").length;
  if (ending.servers === 1 && fired > 0) return { kind: "only-server", term, isLeader, nodes: [0] };
  const at = [ending.violation.n, ending.last(id, "boot")?.n ?? 0];
  return { kind: "no-candidate", term, hasTimers, fired, nodes: [id], at };
}

function findRepeatedTerm(ending: Ending, recent: readonly ObservedCall[]): ElectionFact[] {
  for (const { id } of ending.up) {
    const own = recent.filter(({ send, mayBePreVote }) => send.server === id && !mayBePreVote);
    // One round may ask the peers one after another.
    const rounds = Math.max(0, ...Array.from(Map.groupBy(own, ({ send }) => send.to).values(), ({ length }) => length));
    if (rounds < REPEATS_MIN || own.some(({ request }) => request!.term !== own[0].request!.term)) continue;
    return [{ kind: "same-term", candidate: id, term: own[0].request!.term, rounds, nodes: [id] }];
  }
  return [];
}

/** Finds vote requests that are sent only after an RPC to another server has timed out. */
function findSequentialRequests(ending: Ending, recent: readonly ObservedCall[]): ElectionFact[] {
  const requests = new Set<TraceEvent>(recent.map(({ send }) => send));
  const delayed = ending.turns.flatMap(({ trigger, effects }) => {
    const send = trigger.kind === "noreply" ? effects.find((each) => requests.has(each)) : undefined;
    return trigger.kind === "noreply" && send?.kind === "send" && send.to !== trigger.to ? [{ send, trigger }] : [];
  });
  if (delayed.length < REPEATS_MIN) return [];
  const [{ send, trigger }] = delayed;
  return [{ kind: "one-by-one", send, failed: trigger, delayed: delayed.length, nodes: [send.server], at: [send.n] }];
}

/** Finds a server whose election timeout should have expired long ago, but that hasn't started an election. */
function findSilence(ending: Ending, server: ObservedNode): ElectionFact[] {
  const { id } = server;
  // These events excuse a server from starting an election: its own requests, a current leader's requests, and the vote
  // requests that it didn't refuse.
  const timerResets = ending.rpcs.flatMap(({ send, request, delivery, isByLeader, reply }): TraceEvent[] => {
    if (send.server === id) return [send];
    if (send.to !== id || delivery === undefined) return [];
    if (request === undefined) return isByLeader ? [delivery.at] : [];
    const counts = request.kind === "vote" ? reply?.isSuccess !== false : request.term >= delivery.before.term;
    return counts ? [delivery.at] : [];
  });
  const since = timerResets.reduce((a, b) => (b.n > a.n ? b : a), ending.last(id, "boot", "resume")!);
  if (ending.isRecent(since)) return [];
  const timers = findTimerActivity(ending, id, since);
  const subcase = timers.kind === "cleared" ? "timer-cleared" : undefined;
  const at = [ending.violation.n, since.n];
  return [{ kind: "silent-server", server: id, role: formerRoleOf(server), since, timers, nodes: [id], at, subcase }];
}

function formerRoleOf({ term, led, candidateTerms }: ObservedNode): FormerRole | undefined {
  const lastLed = Math.max(...led);
  if (led.size > 0 && lastLed >= Math.max(...candidateTerms)) return { hasLed: true, term: lastLed };
  return candidateTerms.has(term) ? { hasLed: false, term } : undefined;
}

/** Sums up what a server's timers have done since an event. */
function findTimerActivity(ending: Ending, id: NodeId, { n }: TraceEvent): TimerActivity {
  const fired = ending.eventsOf("fire", id, n).length;
  const cleared = ending.eventsOf("disarm", id, n).length;
  const delaysUs = pendingTimers(ending.between(id)).map(({ delayUs }) => delayUs);
  if (delaysUs.length === 0) return { kind: "none-pending" };
  if (cleared > fired) return { kind: "cleared", times: cleared };
  if (fired > 0) return { kind: "firing", times: fired, longestUs: Math.max(...delaysUs) };
  return { kind: "waiting", shortestUs: Math.min(...delaysUs) };
}
