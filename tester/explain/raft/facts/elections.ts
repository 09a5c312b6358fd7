/**
 * Collects facts about why a Raft cluster fails to elect a leader, for the failure report. A fact is an observation
 * that names no cause, such as "No server ever asked for a vote."
 */
import { counted } from "../../../base/text/counted";
import { formatSeconds, type TraceEvent } from "../../../engine/trace/event";
import type { Observation, Fact } from "../../diagnosis";
import type { ObservedNode, ObservedCall } from "../observed-node";
import { ms, REPEATS_MIN, fact, IN_LAST_2_S, type Ending } from "./ending";
import { pendingTimers } from "../../trace-index";
import { voteFacts } from "./votes";

/**
 * Collects the facts, the most telling first. `ending` is a view of the run up to its failure: `rpcs` are the calls
 * between servers, `up` are the running servers, and "recent" means the last 2 s. `fact(kind, text, nodes)` returns a
 * list of one fact. In the trace, a timer is set by "arm", cleared by "disarm" and expires in "fire".
 */
export function electionFacts(ending: Ending): Fact[] {
  if (ending.rpcs.length === 0) return describeNoCandidate(ending);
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

function describeNoCandidate(ending: Ending): Fact[] {
  const timers = ending.eventsOf("arm").length;
  const fired = ending.eventsOf("fire").length;
  const term = Math.max(0, ...ending.up.map((server) => server.term));
  if (ending.servers === 1 && timers > 0)
    return fact(
      "alone",
      `S0 is the only server, so it never gets a reply. It reached term ${term}, and ${ending.up[0]?.isLeader ? "is the leader" : "isn't the leader"}`,
      [0],
    );
  const why =
    timers === 0
      ? "No server ever set a timer"
      : `Timers fired ${counted(fired, "time")}, and the highest term is ${term}`;
  const { id } = ending.up.at(0) ?? { id: 0 };
  const at = [ending.violation.n, ending.last(id, "boot")?.n ?? 0];
  return fact("no-candidate", `No server ever asked for a vote. ${why}`, [id], { at });
}

function findRepeatedTerm(ending: Ending, recent: readonly ObservedCall[]): Fact[] {
  for (const { id } of ending.up) {
    const own = recent.filter(({ send, mayBePreVote }) => send.server === id && !mayBePreVote);
    // One round may ask the peers one after another.
    const rounds = Math.max(0, ...Array.from(Map.groupBy(own, ({ send }) => send.to).values(), ({ length }) => length));
    if (rounds < REPEATS_MIN || own.some(({ request }) => request!.term !== own[0].request!.term)) continue;
    return fact(
      "same-term",
      `${ending.name(id)} asked for votes ${rounds} times ${IN_LAST_2_S}, always in term ${own[0].request!.term}`,
      [id],
    );
  }
  return [];
}

/** Finds vote requests that are sent only after an RPC to another server has timed out. */
function findSequentialRequests(ending: Ending, recent: readonly ObservedCall[]): Fact[] {
  const requests = new Set<TraceEvent>(recent.map(({ send }) => send));
  const delayed = ending.turns.flatMap(({ trigger, effects }) => {
    const send = trigger.kind === "noreply" ? effects.find((each) => requests.has(each)) : undefined;
    return trigger.kind === "noreply" && send?.kind === "send" && send.to !== trigger.to ? [{ send, trigger }] : [];
  });
  if (delayed.length < REPEATS_MIN) return [];
  const [{ send, trigger }] = delayed;
  const text = `${ending.name(send.server)} asked ${ending.name(send.to)} for its vote only after its RPC to ${ending.name(trigger.to)} had failed without a reply`;
  return fact(
    "one-by-one",
    `${text}. ${delayed.length} requests were delayed like this ${IN_LAST_2_S}`,
    [send.server],
    {
      at: [send.n],
    },
  );
}

/** Finds a server whose election timeout should have expired long ago, but that hasn't started an election. */
function findSilence(ending: Ending, server: ObservedNode): Fact[] {
  const { id, term, led, candidateTerms } = server;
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
  const hasLed = led.size > 0 && Math.max(...led) >= Math.max(...candidateTerms);
  const formerRole = hasLed
    ? `, which led term ${Math.max(...led)},`
    : candidateTerms.has(term)
      ? `, a candidate in term ${term},`
      : "";
  const text = `${ending.name(id)}${formerRole} has neither heard from a current leader nor asked for votes since ${formatSeconds(since.atUs)}`;
  const timers = describeTimersSince(ending, server, since);

  return fact("silent-server", `${text}. ${timers.text}`, [id], {
    subcase: timers.subcase,
    at: [ending.violation.n, since.n],
  });
}

/** Describes what a server's timers have done since an event. */
function describeTimersSince(ending: Ending, { id }: ObservedNode, { n }: TraceEvent): Observation {
  const [fired, cleared] = (["fire", "disarm"] as const).map((kind) => ending.eventsOf(kind, id, n).length);
  const pending = pendingTimers(ending.between(id));
  if (pending.length === 0) return { text: "It has no pending timer" };
  if (cleared > fired)
    return { text: `Since then it has cleared a pending timer ${counted(cleared, "time")}`, subcase: "timer-cleared" };
  const longest = `Its longest pending timer is set for ${ms(Math.max(...pending.map(({ delayUs }) => delayUs)))}`;
  if (fired > 0) return { text: `${longest}, and its timers have fired ${counted(fired, "time")} since then` };
  return { text: `Its shortest pending timer is set for ${ms(Math.min(...pending.map(({ delayUs }) => delayUs)))}` };
}
