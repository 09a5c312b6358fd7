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
import { groupBy } from "../../../base/group-by";

/**
 * How many elections must have the same timing to rule out coincidence, even if a coarse ticker rounds the timeouts.
 */
const ELECTIONS_MIN = 6;
const TIMEOUT_MIN_US = 150_000;
/** Intervals that differ by at most this much count as equal, because timers fire up to a millisecond late. */
const SAME_US = 2_000;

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
    ...findSameTimeouts(ending, voteCalls),
    ...findRepeatedTerm(ending, recent),
    ...findSequentialRequests(ending, recent),
    ...silent,
    ...voteFacts(ending, voteCalls).flatMap((each) =>
      each.kind === "split-votes" ? [each, ...describeTimeoutRange(ending)] : each,
    ),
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

/** Returns the delay of each timer that started an election. */
function timeoutsOf(ending: Ending): number[] {
  const delays = new Map(ending.eventsOf("arm").map(({ server, timer, delayUs }) => [`${server} ${timer}`, delayUs]));
  const isAsking = (each: TraceEvent): boolean => each.kind === "send" && ending.world.requestOf(each)?.kind === "vote";
  return ending.turns.flatMap(({ trigger, effects }) => {
    const isElection = trigger.kind === "fire" && effects.some(isAsking);
    return isElection ? [delays.get(`${trigger.server} ${trigger.timer}`) ?? 0] : [];
  });
}

/**
 * Finds election timeouts that are far too short. It ignores short timers that rarely start an election: those just
 * poll.
 */
export function findShortTimeouts(ending: Ending): Fact[] {
  const timeouts = timeoutsOf(ending);
  const longest = timeouts.reduce((most, each) => Math.max(most, each), 0);
  if (
    timeouts.length < ELECTIONS_MIN ||
    longest >= TIMEOUT_MIN_US ||
    2 * timeouts.length <= ending.eventsOf("fire").length
  )
    return [];
  return fact("short-timeouts", `All ${timeouts.length} elections began when a timer of at most ${ms(longest)} fired`);
}

/**
 * Gives the range of the election timeouts. It skips short timers, which may just poll, and equal ones, which
 * `findSameTimeouts` reports.
 */
function describeTimeoutRange(ending: Ending): Fact[] {
  const timeouts = timeoutsOf(ending).sort((a, b) => a - b);
  if (new Set(timeouts).size < 2 || timeouts[0] < TIMEOUT_MIN_US) return [];
  return fact("timeouts", `The timers that began elections were set for ${ms(timeouts[0])} to ${ms(timeouts.at(-1)!)}`);
}

function findSameTimeouts(ending: Ending, voteCalls: readonly ObservedCall[]): Fact[] {
  const timeouts = timeoutsOf(ending);
  if (timeouts.length < ELECTIONS_MIN || new Set(timeouts).size > 1 || timeouts[0] < TIMEOUT_MIN_US)
    return findSameInterval(ending, voteCalls);
  return fact(
    "same-timeouts",
    `All ${timeouts.length} elections began when a timer of exactly ${ms(timeouts[0])} fired`,
  );
}

/** Finds servers that all start elections at the same fixed interval, regardless of which timers they use. */
function findSameInterval(ending: Ending, voteCalls: readonly ObservedCall[]): Fact[] {
  const intervalsByServer = ending.up.flatMap(({ id }) => {
    const own = voteCalls
      .filter(({ send, mayBePreVote }) => send.server === id && !mayBePreVote)
      .map(({ send }) => send.atUs);
    const times = [...new Set(own)].slice(-ELECTIONS_MIN);
    return times.length < ELECTIONS_MIN ? [] : [times.slice(1).map((atUs, i) => atUs - times[i])];
  });
  const gaps = intervalsByServer.flat();
  if (intervalsByServer.length < 2 || Math.max(...gaps) - Math.min(...gaps) > SAME_US) return [];
  return fact(
    "same-timeouts",
    `${intervalsByServer.length} servers each asked for votes exactly every ${ms(gaps[0])} in their last ${ELECTIONS_MIN} elections`,
  );
}

function findRepeatedTerm(ending: Ending, recent: readonly ObservedCall[]): Fact[] {
  for (const { id } of ending.up) {
    const own = recent.filter(({ send, mayBePreVote }) => send.server === id && !mayBePreVote);
    // One round may ask the peers one after another.
    const rounds = Math.max(0, ...Array.from(groupBy(own, ({ send }) => send.to).values(), ({ length }) => length));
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
